<script setup lang="ts">
import { ref } from 'vue'
import { useRoute } from 'vue-router'
import type { Notebook } from '../notebook/notebook'
import Code from '../ui/Code.vue'
import { complain } from '../ui/feedback'
import Screen from '../ui/Screen.vue'
import { store } from '../vault/store'
import { phone, signed } from '../vault/vault'

/** The second phone's reply code: its identity and its last note, signed with its own key. */
const { book } = defineProps<{ book: Notebook }>()
const about = String(useRoute().query.about)
const code = ref('')

async function makeCode() {
  const { count, head } = (await store.notebooks.get(book.id))!
  const text = ['QJ', 'V', about, phone.value!.personId, book.id, count, book.visit.exhibits.length, head, phone.value!.id].join(':')
  code.value = `${text}:${await signed(text)}`
}
makeCode().catch(complain)
</script>

<template>
  <Screen :title="book.setting.job.target" :back="`/visits/${book.id}`" white>
    <div class="pad"><h2>请{{ book.colleague.name }}扫描此码</h2><Code v-if="code" :text="code" label="供同事回扫的二维码" /></div>
    <template #actions><RouterLink :to="`/visits/${book.id}`" class="button filled">对方已扫码</RouterLink></template>
  </Screen>
</template>

<style scoped>
h2 { text-align: center; }
</style>
