<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { call, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import LoadState from '@/ui/LoadState.vue'
import { showPending } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import UndoneRows from './UndoneRows.vue'

type Undone = Schemas['UndoImportUndone']
// A long list is taken back in steps, so that the page can say how far it is.
const rowsAtOnce = 1000

/** Takes a whole import back. Before and afterwards it says which rows go, are restored, or stay and why. */
const props = defineProps<{ id: string, kind: string, again?: boolean }>()
const emit = defineEmits<{ done: [] }>()
const asking = ref(false)
const telling = ref(false)
const form = ref({ reason: '' })
const foreseen = useLoad(() => get(`/api/imports/batches/${props.id}/undo`), false)
const sum = shallowRef<Undone>()

function ask() {
  form.value = { reason: '' }
  sum.value = foreseen.data.value = undefined
  asking.value = true
  void foreseen.reload()
}

// Each step takes rows that stand before those of the last one.
function joined(step: Undone, before?: Undone): Undone {
  if (!before) return step
  const both = (fate: 'removedRows' | 'restoredRows' | 'keptRows', most: number) =>
    ({ count: step[fate].count + before[fate].count, named: [...step[fate].named, ...before[fate].named].slice(0, most) })
  return { ...step, removedRows: both('removedRows', 200), restoredRows: both('restoredRows', 200), keptRows: both('keptRows', 5000) }
}

// After a broken line the same button goes on where it was.
async function undo() {
  do {
    const step = await call('POST', `/api/imports/batches/${props.id}/undo`, { reason: form.value.reason, most: rowsAtOnce, from: sum.value?.next ?? null })
    sum.value = joined(step, sum.value)
  } while (sum.value.next !== null)
}

function undone() {
  telling.value = Boolean(sum.value?.keptRows.count)
  if (telling.value || !sum.value) return
  const unit = props.kind === 'people' ? '人' : props.kind === 'series' ? '份数据' : '行'
  showPending(`已删除 ${sum.value.removedRows.count} ${unit}，恢复 ${sum.value.restoredRows.count} ${unit}`)
  emit('done')
}
</script>

<template>
  <el-button size="small" @click="ask">{{ again ? '查看未撤销的行' : '撤销这次导入' }}</el-button>
  <ActionDialog v-model="form" v-model:open="asking" title="撤销这次导入" verb="撤销这次导入" wide :save="undo"
    :next="kind === 'people' ? '删除的账号，口令条随之作废。' : '撤销后可以重新导入；已经用掉的编号不再使用。'"
    :check="now => ({ reason: now.reason.trim() ? undefined : ['请填写撤销理由。'] })" @done="undone">
    <p v-if="sum?.left" role="status">
      正在撤销：已处理 {{ sum.removedRows.count + sum.restoredRows.count + sum.keptRows.count }} 行，还有 {{ sum.left }} 行。
    </p>
    <LoadState v-else :load="foreseen" :rows="3">
      <template #default="{ data }"><UndoneRows :undone="data" :of-people="kind === 'people'" /></template>
    </LoadState>
    <FormField v-slot="{ id: field }" field="reason" label="撤销理由" required>
      <el-input :id="field" v-model="form.reason" type="textarea" :rows="2" maxlength="500" />
    </FormField>
  </ActionDialog>
  <el-dialog v-model="telling" title="撤销的结果" width="min(752px, 94vw)" top="5vh" append-to-body destroy-on-close @closed="emit('done')">
    <UndoneRows v-if="sum" :undone="sum" :of-people="kind === 'people'" done />
    <template #footer><el-button type="primary" @click="telling = false">知道了</el-button></template>
  </el-dialog>
</template>
