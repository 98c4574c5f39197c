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

/** The notebooks, orders and 送达回证 that the server lacks as one sealed file, for an officer who cannot sign in. */
const { busy, run } = useBusy()

async function save() {
  const [all, stored] = await Promise.all([store.notebooks.toArray(), store.files.toArray()])
  const rows = all.filter(row => !row.receipt || stored.some(one => fileWaits(one, all) && one.notebookId === row.id))
  await letters.change()
  const receipts = await Promise.all(letters.now.value.filter(one => one.kind === 'served').map(one => sealServed(one.id, one)))
  const file = await writeExport(rows.sort((one, other) => one.begunAt - other.begunAt).map(row => ({
    ...parcelOf(row), taskNumber: row.taskNumber, ended: isEnded(row),
    files: stored.filter(one => one.notebookId === row.id && (one.sha256 || isRemnant(one, all))).map(attachmentOf),
  })), receipts)
  const link = Object.assign(document.createElement('a'),
    { href: URL.createObjectURL(file), download: `现场记录-${phone.value?.personName}-${dateText(now())}.qjx` })
  link.click()
  say('已导出。交给派发任务的负责人，在“现场记录”里收入。')
}
</script>

<template><button type="button" class="button" :disabled="busy" @click="run(save)">{{ busy ? '正在导出…' : '导出加密文件' }}</button></template>
