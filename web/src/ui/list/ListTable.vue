<script setup lang="ts" generic="Row extends object">
import { computed } from 'vue'
import BulkResult from '../bulk/BulkResult.vue'
import { FIXED_WIDTHS, headOf, isFigure, sortKey, type Column } from './columns'
import { stepOf } from './declared'
import RowStep from './RowStep.vue'
import StepSentence from './StepSentence.vue'
import type { useTicks } from './useTicks'

/** The rows of a list as a table, with the ticks and the name frozen at the left, and the next step or the page's buttons at the right. */
const props = defineProps<{
  rows: Row[]
  rowKey: string
  columns: Column<Row>[]
  widths: Record<string, number>
  /** The order to which a third click on a heading returns. */
  firstSort?: string
  ticks?: ReturnType<typeof useTicks<Row>>
  /** A few rows take the room that they need, and are written out in full. */
  hasFew: boolean
  showsSteps: boolean
  /** The page of the step whose button is filled. */
  urgentPath?: string
  classOf: (row: Row) => string
}>()
const sort = defineModel<string>('sort', { required: true })
defineEmits<{ open: [row: Row] }>()
defineSlots<{ default: (props: { column: Column<Row>, row: Row }) => unknown, actions?: (props: { row: Row }) => unknown, empty: () => unknown }>()

const order = computed(() => {
  const column = props.columns.find(one => sortKey(one) === sort.value.replace(/^-/, ''))
  return column ? { prop: column.key, order: sort.value.startsWith('-') ? 'descending' as const : 'ascending' as const } : undefined
})
// In the column of the first order a third click would change nothing.
const sortOrdersOf = (column: Column<Row>): ('ascending' | 'descending' | null)[] =>
  (sortKey(column) === props.firstSort?.replace(/^-/, '') ? ['ascending', 'descending'] : ['ascending', 'descending', null])

function onSortChange({ prop, order: way }: { prop: string | null, order: string | null }) {
  const column = props.columns.find(one => one.key === prop)
  sort.value = column && way ? (way === 'descending' ? '-' : '') + sortKey(column) : props.firstSort ?? ''
}
</script>

<template>
  <el-table :data="rows" :row-key="rowKey" :height="hasFew ? undefined : '100%'" :default-sort="order" :class="{ few: hasFew }"
    :row-class-name="({ row }: { row: Row }) => classOf(row)" @sort-change="onSortChange" @row-click="(row: Row) => $emit('open', row)">
    <!-- The library tries each column out with an empty row of index -1. -->
    <el-table-column v-if="ticks" key="ticks" :width="FIXED_WIDTHS.ticks" fixed="left" class-name="tick no-print">
      <template #header>
        <el-checkbox :model-value="ticks.state.whole" :indeterminate="ticks.state.onPage > 0 && !ticks.state.whole"
          :disabled="!rows.length || ticks.many.running" aria-label="选择所有行" @change="on => ticks!.tick(rows, Boolean(on))" />
      </template>
      <template #default="{ row, $index }">
        <div v-if="$index >= 0" @click.stop>
          <el-checkbox :model-value="ticks.many.has(ticks.idOf(row))" :disabled="ticks.many.running" aria-label="选择当前行"
            @change="on => ticks!.tick([row], Boolean(on))" />
        </div>
      </template>
    </el-table-column>
    <el-table-column v-for="(column, at) in columns" :key="column.key" :prop="column.key" :label="headOf(column)" :fixed="at === 0 && 'left'"
      :width="column.width" :min-width="widths[column.key]" :align="at && isFigure(column) ? 'right' : 'left'" :class-name="isFigure(column) ? 'number' : ''"
      :sortable="sortKey(column) ? 'custom' : false" :sort-orders="sortOrdersOf(column)" show-overflow-tooltip>
      <template #default="{ row, $index }">
        <slot v-if="$index >= 0" :column="column" :row="row" />
        <StepSentence v-if="hasFew && at === 0 && $index >= 0" :step="stepOf(row)" />
      </template>
    </el-table-column>
    <el-table-column v-if="ticks?.many.chosen" key="verdict" :label="`能否${ticks.many.chosen.word}`" :width="FIXED_WIDTHS.verdict" fixed="right"
      show-overflow-tooltip>
      <template #default="{ row, $index }"><BulkResult v-if="$index >= 0" :verdict="ticks.many.verdict(ticks.idOf(row))" /></template>
    </el-table-column>
    <el-table-column v-if="showsSteps" key="step" label="下一步" :width="FIXED_WIDTHS.step" fixed="right" show-overflow-tooltip>
      <template #default="{ row, $index }">
        <RowStep v-if="$index >= 0 && (!hasFew || stepOf(row)?.mine)" :step="stepOf(row)" :urgent="stepOf(row)?.path === urgentPath" />
      </template>
    </el-table-column>
    <el-table-column v-if="$slots.actions" label="操作" :width="FIXED_WIDTHS.actions" fixed="right" class-name="no-print">
      <template #default="{ row, $index }"><slot v-if="$index >= 0" name="actions" :row="row" /></template>
    </el-table-column>
    <template #empty><slot name="empty" /></template>
  </el-table>
</template>

<style scoped>
.el-table { flex: 1; min-height: 0; }
.el-table--default :deep(.el-table__cell) { padding: 6px 0; }
:deep(.tick .cell), :deep(.tick .el-checkbox) { display: flex; height: 23px; }
:deep(.el-table__row.cannot) { --el-table-tr-bg-color: #fdf6e3; }
.few { flex: none; height: auto !important; }
.few :deep(.el-table__body .el-table__cell) { padding: 12px 0; }
.few :deep(.el-table__body .cell) { white-space: normal; }
.few :deep(.caret-wrapper) { display: none; }
</style>
