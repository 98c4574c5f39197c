<script setup lang="ts">
import { download, get } from '@/api/client'
import { usePage } from '@/frame/usePage'
import LoadState from '@/ui/LoadState.vue'
import PaperSheet from '@/ui/PaperSheet.vue'
import { perform } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'

/** Shows the text of a receipt, for the screen and for printing. */
const page = usePage(() => load.data.value?.receipt.number)
const id = page.param('id')
const load = useLoad(() => get(`/api/receipts/${id}`))
// The check page of this installation, under whatever address the console was opened.
const checkPath = (address: string) => new URL(address).pathname + new URL(address).search
const print = () => window.print()
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <div class="tools no-print">
        <span class="hint grow">回执校验值 <span class="code" :title="data.contentSha256">{{ data.contentSha256.slice(0, 16) }}</span></span>
        <a v-if="data.checkAddress" :href="checkPath(data.checkAddress)" target="_blank" rel="noopener">公开核验页</a>
        <el-button @click="perform(() => download(`/api/receipts/${id}/docx`))">下载 Word 文档</el-button>
        <el-button type="primary" @click="print()">打印</el-button>
      </div>
      <PaperSheet :agency="data.sheet.agency" :title="data.sheet.title" :number="data.sheet.number" :lines="data.sheet.lines" />
    </template>
  </LoadState>
</template>

<style scoped>
.tools { display: flex; flex-wrap: wrap; gap: var(--gap-3); align-items: center; justify-content: flex-end; margin-bottom: var(--gap-3); }
</style>
