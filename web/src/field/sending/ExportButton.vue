<script setup lang="ts">
import { dateText } from '@/ui/format'
import { now } from '../link/clock'
import { sealServed } from '../serve/delivery'
import { say, useBusy } from '../ui/feedback'
import { store } from '../vault/store'
import { phone } from '../vault/vault'
import { writeExport } from './exported'
import { fileWaits, isEnded, isRemnant } from './held'
import { letters } from './letters'
import { parcelOf } from './outbox'
import { attachmentOf } from './send'

/** Exports the notebooks, orders and 送达回证 that the server lacks as one encrypted file, for an officer who cannot sign in. */
const { busy, run } = useBusy()

async function exportFile() {
  const [allNotebooks, storedFiles] = await Promise.all([store.notebooks.toArray(), store.files.toArray()])
  const rows = allNotebooks.filter(row => !row.receipt || storedFiles.some(one => fileWaits(one, allNotebooks) && one.notebookId === row.id))
  await letters.change()
  const receipts = await Promise.all(letters.now.value.filter(one => one.kind === 'served').map(one => sealServed(one.id, one)))
  const file = await writeExport(rows.sort((one, other) => one.begunAt - other.begunAt).map(row => ({
    ...parcelOf(row), taskNumber: row.taskNumber, ended: isEnded(row),
    files: storedFiles.filter(one => one.notebookId === row.id && (one.sha256 || isRemnant(one, allNotebooks))).map(attachmentOf),
  })), receipts)
  const link = Object.assign(document.createElement('a'),
    { href: URL.createObjectURL(file), download: `现场记录-${phone.value?.personName}-${dateText(now())}.qjx` })
  link.click()
  say('已导出。请交给派发任务的负责人，在“现场记录”中导入。')
}
</script>

<template><button type="button" class="button" :disabled="busy" @click="run(exportFile)">{{ busy ? '正在导出…' : '导出加密文件' }}</button></template>
