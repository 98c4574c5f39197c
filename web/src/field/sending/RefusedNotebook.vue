<script setup lang="ts">
import { computed } from 'vue'
import { useRouter } from 'vue-router'
import { say, useBusy } from '../ui/feedback'
import type { NotebookRow } from '../vault/store'
import { vault } from '../vault/vault'
import { notebooks, unconfirmed } from './held'
import { askAgain } from './outbox'
import { reopen } from './reopen'

/** Why the server has not taken a notebook or one of its files, with the ways to put that right. */
const { row } = defineProps<{ row: NotebookRow }>()
const router = useRouter()
const { busy, run } = useBusy()
const failed = computed(() => row.refused ? row : unconfirmed.value.find(file => file.notebookId === row.id && file.sha256 && file.refused))
const isCopied = computed(() => notebooks.value.some(one => one.replaces === row.id && !one.abandoned))
const mayCorrect = computed(() => !failed.value?.temporary && !isCopied.value && !row.abandoned && row.vaultId === vault.value?.id)

async function correct() {
  if (!confirm('将把已记录的内容和证据复制为一份可修改的记录。笔录须重新阅读和签字，同行人员须重新扫码。确定更正吗？')) return
  const { id, lost } = await reopen(row)
  await router.push(`/${row.found ? 'found' : 'visits'}/${id}`)
  // A change of the page would clear the message.
  if (lost > 0) say(`有 ${lost} 条记录或证据已损坏，未能复制，请核对并补充。`, true)
}
</script>

<template>
  <div v-if="failed" class="note" :class="{ bad: !failed.temporary }">
    <p>服务器{{ failed.temporary ? '暂时无法接收，稍后自动重试' : '未接收' }}：{{ failed.refused }}</p>
    <p v-if="isCopied">已复制为一份新记录。新记录封存并上传后，本记录自动删除。</p>
    <div class="chips">
      <button type="button" class="plain" :disabled="busy" @click="askAgain([row])">重新上传</button>
      <button v-if="mayCorrect" type="button" class="plain" :disabled="busy" @click="run(correct)">更正</button>
    </div>
  </div>
</template>
