<script setup lang="ts">
import { computed, ref } from 'vue'
import { plainText } from '@/ui/format'
import { answerTo, keyOf, outcomes, type Answer, type Row } from './batch'
import { commonRemarks } from './repeatedRemarks'
import CommonRemarks from './CommonRemarks.vue'

/** The checked rows. A cell shows the value to be stored in bold, with the file's text below it. The reasons are at the end of the row. */
const props = defineProps<{
  columns: readonly string[]
  rows: readonly Row[]
  /** Key of the doubtful word that is being settled row by row. */
  choosing?: string
  busy?: boolean
}>()
const emit = defineEmits<{ settle: [answer: Answer] }>()
const size = 50
const chosenPage = ref(1)
const page = computed(() => Math.min(chosenPage.value, Math.ceil(props.rows.length / size) || 1))

const isEmpty = (row: Row, at: number) => !row.cells[at]?.trim()
// The value filled into an empty cell is the same in many rows, so it is reported with the shared remarks.
const remarksOf = (row: Row) =>
  [...row.notes, ...row.stored.flatMap(({ column, why }) => why && isEmpty(row, column) ? [{ column, message: why }] : [])]
const sharedRemarks = computed(() => commonRemarks(props.rows.map(remarksOf)))
const isOpen = (row: Row, at: number) => row.doubts.some(doubt => doubt.column === at && doubt.chosen === null)

function cellOf(row: Row, at: number) {
  // A surveyed border has more corners than a page can lay out.
  const typed = plainText(row.cells[at]?.slice(0, 4000) ?? '')
  const [stored, change] = [row.stored.find(one => one.column === at), row.changes?.find(one => one.column === at)]
  const asTyped = `原表：${typed || '空'}`
  const doubt = row.doubts.find(one => one.column === at && keyOf(one) === props.choosing)
  if (row.outcome === 'waiting' && isOpen(row, at)) return { look: 'open', value: '待您确认', below: [asTyped], doubt }
  if (row.outcome !== 'known' && row.faults.some(one => one.column === at)) return { look: 'wrong', value: typed || '空', below: [], doubt }
  if (!stored && !change) return { look: '', value: typed || '—', below: [], doubt }
  const below = [...stored ? [asTyped] : [], ...change ? [`系统原值 ${plainText(change.from) || '空的'}`] : []]
  return { look: change ? 'changed' : 'stored', value: plainText(stored?.value ?? change!.to) || '不填', below, doubt }
}

function reasonsOf(row: Row) {
  const toReason = (look: string, column: number, message: string) => ({ look, column: props.columns[column], message: plainText(message) })
  return [
    ...row.effect && row.faults.length === 0 ? [toReason('effect', -1, row.effect)] : [],
    ...row.doubts.filter(one => one.chosen === null && row.outcome === 'waiting').map(one => toReason('note', one.column, one.why)),
    ...row.faults.filter(one => !isOpen(row, one.column)).map(one => toReason(row.outcome === 'known' ? '' : 'why', one.column, one.message)),
    ...row.stored.flatMap(one => one.why && !isEmpty(row, one.column) ? [toReason('', one.column, one.why)] : []),
    ...remarksOf(row).filter(one => !sharedRemarks.value.has(one)).map(one => toReason('note', one.column, one.message)),
  ]
}

// Default explanation of a row. It names the differing columns, because they may be far to the right.
function plainReason(row: Row) {
  if (row.outcome === 'known') return '与登记的一致'
  const differing = new Set([...row.stored, ...row.changes ?? []].map(one => props.columns[one.column]))
  return differing.size ? `见${[...differing].join('、')}` : '照原表'
}

// Columns that are empty in every row are hidden to save space.
const filledCols = computed(() => props.columns.map((title, at) => ({ title, at })).filter(({ at }) =>
  props.rows.some(row => !isEmpty(row, at) || [row.faults, row.stored, row.changes ?? []].some(list => list.some(one => one.column === at)))))
// Columns with a doubt are moved directly after the first, where the fixed columns on the right cannot cover them.
const orderedColumns = computed(() => {
  const leading = new Set([filledCols.value[0]?.at, ...props.rows.flatMap(row => row.doubts.map(one => one.column))])
  return [...filledCols.value.filter(({ at }) => leading.has(at)), ...filledCols.value.filter(({ at }) => !leading.has(at))]
})
const pageRows = computed(() => props.rows.slice((page.value - 1) * size, page.value * size)
  .map(row => ({ row, cells: orderedColumns.value.map(({ at }) => cellOf(row, at)), reasons: reasonsOf(row) })))
</script>

<template>
  <CommonRemarks :remarks="sharedRemarks.list.map(one => ({ ...one, column: columns[one.column] ?? '' }))" />
  <div class="frame" tabindex="0" role="group" aria-label="导入结果预览">
    <table>
      <thead>
        <tr>
          <th scope="col">行</th><th v-for="column in orderedColumns" :key="column.at" scope="col">{{ column.title }}</th>
          <th scope="col" class="outcome">处理</th><th scope="col" class="reasons">处理说明</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="({ row, cells, reasons }, place) in pageRows" :key="`${place} ${row.sheet} ${row.number}`">
          <td class="hint">{{ row.number }}<small v-if="row.sheet">{{ plainText(row.sheet) }}</small></td>
          <td v-for="({ look, value, below, doubt }, at) in cells" :key="at" :class="['cell', look, { long: `${value}${below[0] ?? ''}`.length > 26 }]">
            <el-select v-if="doubt" :model-value="doubt.chosen ?? undefined" size="small" placeholder="待您确认" :disabled="busy"
              :aria-label="`第${row.number}行的${columns[doubt.column]}`" @change="(chosen: string) => emit('settle', answerTo(doubt!, chosen, row))">
              <el-option v-for="option in doubt.options" :key="option" :value="option" :label="plainText(option)" />
            </el-select>
            <component :is="look ? 'b' : 'span'" v-else class="value" :title="value.length > 40 ? value : undefined">{{ value }}</component>
            <small v-for="line in below" :key="line" :title="line.length > 40 ? line : undefined">{{ line }}</small>
          </td>
          <td :class="['outcome', row.outcome]">{{ outcomes[row.outcome] }}</td>
          <td class="reasons">
            <p v-for="(one, at) in reasons" :key="at" :class="one.look">{{ one.column ? `${one.column}：` : '' }}{{ one.message }}</p>
            <span v-if="!reasons.length" class="hint">{{ plainReason(row) }}</span>
          </td>
        </tr>
      </tbody>
    </table>
  </div>
  <el-pagination v-if="rows.length > size" :current-page="page" :total="rows.length" :page-size="size" layout="total, prev, pager, next" size="small"
    background @update:current-page="chosenPage = $event" />
</template>

<style scoped>
.frame { max-height: 70vh; overflow: auto; }
table { width: 100%; border-collapse: separate; border-spacing: 0; font-size: var(--text-table); }
th, td { padding: 4px 10px; border-bottom: 1px solid var(--line); text-align: left; white-space: nowrap; }
th:first-child, td:first-child { padding-left: 14px; }
th { position: sticky; top: 0; z-index: 1; height: 32px; background: #f0f4f2; color: var(--ink-2); }
td { height: 47px; line-height: 1.4; }
td.long { min-width: 210px; max-width: 320px; white-space: normal; overflow-wrap: anywhere; }
.value, small { display: -webkit-box; overflow: hidden; -webkit-box-orient: vertical; -webkit-line-clamp: 3; }
small { color: var(--ink-2); font-size: 12px; }
.cell { box-shadow: inset 0 0 0 2px var(--surface); } .cell .el-select { min-width: 150px; }
.cell.stored, .cell.changed { background: #eaf1fb; } .open { background: #fcefcd; } .wrong { background: #fbe3df; }
.open b, .waiting, .note { color: var(--near-text); } .wrong b, .refused, .why, .effect { color: var(--overdue-text); }
.waiting, .refused, .outcome.changed, .effect { font-weight: 600; } .known { color: var(--ink-3); }
.outcome { width: 88px; min-width: 88px; }
.reasons { width: 290px; min-width: 290px; max-width: 290px; color: var(--ink-2); white-space: normal; overflow-wrap: anywhere; }
/* In a wide table the outcome and its reasons stay in sight. */
@media (min-width: 1000px) {
  .outcome, .reasons { position: sticky; right: 0; } .outcome { right: 290px; border-left: 1px solid var(--line); }
  td.outcome, td.reasons { background: var(--surface); }
}
.el-pagination { padding: var(--gap-2) 14px; }
</style>
