<script setup lang="ts">
import { computed } from 'vue'
import { useRouter } from 'vue-router'
import { say, useBusy } from '../ui/feedback'
import type { NotebookRow } from '../vault/store'
import { vault } from '../vault/vault'
import { notebooks, unconfirmed } from './held'
import { askAgain } from './outbox'
import { reopen } from './reopen'

/** Shows why the server has not accepted a notebook or one of its files, with the actions that correct this. */
const { row } = defineProps<{ row: NotebookRow }>()
const router = useRouter()
const { busy, run } = useBusy()
const failedRow = computed(() => row.refused ? row : unconfirmed.value.find(file => file.notebookId === row.id && file.sha256 && file.refused))
const isCopied = computed(() => notebooks.value.some(one => one.replaces === row.id && !one.abandoned))
const mayCorrect = computed(() => !failedRow.value?.temporary && !isCopied.value && !row.abandoned && row.vaultId === vault.value?.id)

async function correctNotebook() {
  if (!confirm('将已记录的内容和证据复制为一份可修改的记录。笔录须重新阅读和签字，同行人员须重新扫码。确定更正吗？')) return
  const { id, lost } = await reopen(row)
  await router.push(`/${row.found ? 'found' : 'visits'}/${id}`)
  // The message is shown after navigating, because a page change would clear it.
  if (lost > 0) say(`有 ${lost} 条记录或证据已损坏，未能复制，请核对并补充。`, true)
}
</script>

<template>
  <div v-if="failedRow" class="note" :class="{ bad: !failedRow.temporary }">
    <p>服务器{{ failedRow.temporary ? '暂时无法接收，稍后自动重试' : '未接收' }}：{{ failedRow.refused }}</p>
    <p v-if="isCopied">已复制为一份新记录。新记录封存并上传后，本记录自动删除。</p>
    <div class="chips">
      <button type="button" class="plain" :disabled="busy" @click="askAgain([row])">重新上传</button>
      <button v-if="mayCorrect" type="button" class="plain" :disabled="busy" @click="run(correctNotebook)">更正</button>
    </div>
  </div>
</template>
