<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { call } from '@/api/client'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import LoadState from '@/ui/LoadState.vue'
import { halfWidth, plainText } from '@/ui/format'
import AnswerCell from './AnswerCell.vue'
import { countText, headOf, useTable } from './canvass'

/** The row of one area, and the form in which it is confirmed or corrected. */
const props = defineProps<{ id: string, canvassId: string }>()
const version = defineModel<number | undefined>('version', { required: true })
const emit = defineEmits<{ done: [] }>()
const load = useTable(props.canvassId)
const columns = computed(() => load.data.value?.columns ?? [])
const row = computed(() => load.data.value?.rows.find(one => one.id === props.id))

const model = ref<{ cells: { text: string, reason: string }[] }>({ cells: [] })
const systemCount = (at: number) => String(row.value?.prefilled[at]?.value ?? '')
// On opening the form, a typed value is kept, and a value that was only confirmed is replaced by the program's current count.
watch(version, async openedVersion => {
  model.value.cells = []
  if (openedVersion === undefined) return
  await load.reload()
  model.value.cells = columns.value.map((column, at) => {
    const cell = row.value?.cells[at]
    const isTyped = cell && (column.kind !== 'counted' || cell.reason)
    return isTyped ? { text: String(cell.value ?? cell.text), reason: cell.reason } : { text: systemCount(at), reason: '' }
  })
})
const differs = (at: number) => Boolean(row.value?.prefilled[at]) && halfWidth(model.value.cells[at]!.text).trim() !== systemCount(at)

// Reloads the table even after a refusal, because the program's count may have changed.
const save = () =>
  call('POST', `/api/canvass-replies/${props.id}/answer`, { version: version.value!, cells: model.value.cells }).finally(() => void load.reload())
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <p class="gap-around">统计时段：{{ data.days }}。{{ plainText(data.note) }} <RouterLink :to="`/canvasses/${canvassId}`">打开调度表</RouterLink></p>
      <table v-if="row">
        <thead><tr><th scope="col" class="name">列</th><th v-if="row.prefilled.length" scope="col">系统当前数值</th><th scope="col">填报</th></tr></thead>
        <tbody>
          <tr v-for="(one, at) in columns" :key="at">
            <th scope="row" class="name">{{ headOf(one) }} <span class="hint">{{ one.definition }}</span></th>
            <td v-if="row.prefilled.length">
              <RouterLink v-if="row.prefilled[at]" :to="row.prefilled[at]!.path">{{ countText(row.prefilled[at]!.value) }}</RouterLink>
              <template v-else>—</template>
            </td>
            <td class="answer"><AnswerCell v-if="row.cells[at]" :cell="row.cells[at]!" /><span v-else class="hint">未填</span></td>
          </tr>
        </tbody>
      </table>
    </template>
  </LoadState>
  <ActionDialog v-model="model" :open="version !== undefined && model.cells.length > 0" title="填报" verb="确认上报" next="如无，请填 0；留空表示不掌握，不按 0 汇总" :save="save"
    @update:open="version = undefined" @done="emit('done')">
    <FormField v-for="(cell, at) in model.cells" :key="at" v-slot="{ id: field }" :field="`cells.${at}`" :label="headOf(columns[at]!)"
      :hint="row?.prefilled[at] ? `系统统计为 ${countText(row.prefilled[at]!.value)}` : undefined">
      <el-input :id="field" v-model="cell.text" :type="columns[at]!.kind === 'text' ? 'textarea' : 'text'" maxlength="500" />
      <el-input v-if="differs(at)" v-model="cell.reason" maxlength="500" placeholder="与系统不一致，请填写理由" :aria-label="`${columns[at]!.title}的更正理由`">
        <template #prepend>理由</template>
      </el-input>
    </FormField>
  </ActionDialog>
</template>

<style scoped src="../analysis/table.css"></style>
<style scoped>
td.answer { white-space: normal; }
</style>
