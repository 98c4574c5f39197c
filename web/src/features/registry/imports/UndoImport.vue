<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { call, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import RequestForm from '@/ui/RequestForm.vue'
import LoadState from '@/ui/LoadState.vue'
import { showPending } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import { ownField, type FormValues } from '@/ui/formOptions'
import UndoneRows from './UndoneRows.vue'

type UndoResult = Schemas['UndoImportUndone']
// A long import is undone in steps, so that the page can show the progress.
const rowsAtOnce = 1000

/** Undoes a whole import. Before and afterwards it lists which rows are removed, restored or kept, and why. */
const props = defineProps<{ id: string, kind: string, again?: boolean }>()
const emit = defineEmits<{ done: [] }>()
const isDialogOpen = ref(false)
const isResultOpen = ref(false)
const preview = useLoad(() => get(`/api/imports/batches/${props.id}/undo`), false)
const result = shallowRef<UndoResult>()

function openDialog() {
  result.value = preview.data.value = undefined
  isDialogOpen.value = true
  void preview.reload()
}

// Merges the results of two steps. Each step handles rows that come before those of the previous step.
function mergeSteps(step: UndoResult, before?: UndoResult): UndoResult {
  if (!before) return step
  const mergeRows = (fate: 'removedRows' | 'restoredRows' | 'keptRows', most: number) =>
    ({ count: step[fate].count + before[fate].count, named: [...step[fate].named, ...before[fate].named].slice(0, most) })
  return { ...step, removedRows: mergeRows('removedRows', 200), restoredRows: mergeRows('restoredRows', 200), keptRows: mergeRows('keptRows', 5000) }
}

// After a lost connection, the same button resumes where the undo stopped.
async function undo(body: FormValues) {
  const reason = body.reason as string
  do {
    const step = await call('POST', `/api/imports/batches/${props.id}/undo`, { reason, most: rowsAtOnce, from: result.value?.next ?? null })
    result.value = mergeSteps(step, result.value)
  } while (result.value.next !== null)
}

function onUndone() {
  isResultOpen.value = Boolean(result.value?.keptRows.count)
  if (isResultOpen.value || !result.value) return
  const unit = props.kind === 'people' ? '人' : props.kind === 'series' ? '份数据' : '行'
  showPending(`已删除 ${result.value.removedRows.count} ${unit}，恢复 ${result.value.restoredRows.count} ${unit}`)
  emit('done')
}
</script>

<template>
  <el-button size="small" @click="openDialog">{{ again ? '查看未撤销的行' : '撤销本次导入' }}</el-button>
  <RequestForm v-model:open="isDialogOpen" :path="`/api/imports/batches/${id}/undo`" title="撤销本次导入" wide :send="undo"
    :own="[ownField('reason', '撤销理由', 'long')]" :next="kind === 'people' ? '账号删除后，密码条随之作废。' : '撤销后可重新导入；已使用的编号不再使用。'" @done="onUndone">
    <template #above>
      <p v-if="result?.left" role="status">
        正在撤销：已处理 {{ result.removedRows.count + result.restoredRows.count + result.keptRows.count }} 行，还有 {{ result.left }} 行。
      </p>
      <LoadState v-else :load="preview" :rows="3">
        <template #default="{ data }"><UndoneRows :undone="data" :of-people="kind === 'people'" /></template>
      </LoadState>
    </template>
  </RequestForm>
  <el-dialog v-model="isResultOpen" title="撤销的结果" width="min(752px, 94vw)" top="5vh" append-to-body destroy-on-close @closed="emit('done')">
    <UndoneRows v-if="result" :undone="result" :of-people="kind === 'people'" done />
    <template #footer><el-button type="primary" @click="isResultOpen = false">知道了</el-button></template>
  </el-dialog>
</template>
