<script setup lang="ts">
import { ref } from 'vue'
import { useRouter } from 'vue-router'
import { usePage } from '@/frame/usePage'
import BoardView from './BoardView.vue'

const title = ref<string>()
const [page, router] = [usePage(() => title.value), useRouter()]
const id = page.param('id')
async function closePage() {
  await router.push('/boards')
  await page.close()
}
</script>

<template>
  <BoardView :id="id" @named="name => { title = name }" @removed="closePage" />
</template>
