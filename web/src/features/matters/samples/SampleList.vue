<script setup lang="ts">
import { ref } from 'vue'
import { useRouter } from 'vue-router'
import { get } from '@/api/client'
import { Problem } from '@/api/problem'
import ListPage from '@/ui/ListPage.vue'
import { perform } from '@/ui/feedback'
import { bottleOf, isMistyped } from './labels'

const router = useRouter()
const scannedText = ref('')

/** A hand scanner types the label followed by Enter. The field is then cleared for the next bottle. */
async function openSample() {
  const code = bottleOf(scannedText.value)
  scannedText.value = ''
  if (!code) return
  await perform(async () => {
    const [latest] = await get('/api/samples/of-bottle', { code })
    if (!latest) throw new Problem(404, 'not-found', `暂无瓶号为 ${code} 的样品`, isMistyped(code) ? '校验位不正确，请核对瓶号。' : '笔录封存后才会生成样品记录；如已封存，请核对瓶号。')
    await router.push(`/samples/${latest.id}`)
  })
}
</script>

<template>
  <ListPage name="samples" path="/api/samples" by-division search-for="瓶号、被检查人、笔录编号" :row-path="row => `/samples/${row.id}`"
    :shows="['target', 'factors', 'outcome', 'state', 'doubts', 'bottle', 'holder', 'takenAt', 'point']"
    :looks="{ holder: { label: '保管人' }, factors: { label: '监测项目及结果', minWidth: 200, text: row => row.reports.at(-1)?.result || row.factors } }"
    :empty="{ title: '暂无样品', detail: '检查笔录封存后，其中登记的样品在此列出。', from: '/inspections' }">
    <template #actions>
      <el-input v-model="scannedText" class="scan" aria-label="扫码或输入瓶号" placeholder="扫码或输入瓶号，回车" :maxlength="100" @keydown.enter="openSample" />
      <el-button @click="router.push('/samples/labels')">打印标签</el-button>
    </template>
  </ListPage>
</template>

<style scoped>
.scan { width: 200px; }
</style>
