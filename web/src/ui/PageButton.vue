<script setup lang="ts">
import { computed } from 'vue'
import { useRouter } from 'vue-router'
import { useSession } from '@/frame/session'

/** Leads to another page by its name, if the post may open it. */
const props = defineProps<{ to: string }>()
const [router, session] = [useRouter(), useSession()]
const meta = computed(() => router.resolve(props.to).meta)
</script>

<template>
  <el-button v-if="session.may(meta.permission)" type="primary" plain @click="router.push(to)">打开{{ meta.title }}</el-button>
</template>
