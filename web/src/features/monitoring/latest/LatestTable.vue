<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { words } from '@/api/words'
import SparkLine from '@/ui/chart/SparkLine.vue'
import { useRows } from '@/ui/list/useRows'
import StateTag from '@/ui/StateTag.vue'
import { plainText, shortNumber } from '@/ui/format'
import { besideOf, columnsOf, shortName, toneOf, whenText, type LatestRow, type LatestValue, type Medium } from './latest'

/** One row for each outlet. Each value is a bar that is full at its limit, and the curve shows the value that is highest relative to its limit. */
const props = defineProps<{
  rows: readonly LatestRow[]
  medium: Medium | ''
  curveOf: string
  nameOf: (code: string) => string
  /** Cells that have just changed, as `outlet.factor`. */
  fresh: ReadonlySet<string>
}>()
const emit = defineEmits<{ look: [row: LatestRow, code: string, at: HTMLElement], leave: [] }>()

const rowHeight = 27
const box = ref<HTMLElement>()
const list = useRows(box, () => props.rows, rowHeight)
const columns = computed(() => columnsOf(props.medium))
const extraCols = computed(() => besideOf(props.medium))
const markedId = ref('')
watch(() => props.medium, () => { box.value?.scrollTo({ top: 0 }) })

const worstOf = (row: LatestRow) => row.values.find(value => value.code === row.worst)
const fillOf = (value: LatestValue) => ({ width: `${Math.min(100, (value.share ?? 0) * 100)}%` })
const limitOf = (value: LatestValue) => (value.limit === null ? '' : value.lower === null ? `/${value.limit}` : `/${value.lower}-${value.limit}`)
const describeSilence = (row: LatestRow) => (row.at ? `${whenText(row.at)} 后无数据` : '近期无数据')

function emitLook(event: Event, row: LatestRow, value: LatestValue) { emit('look', row, value.code, event.currentTarget as HTMLElement) }

defineExpose({
  /** Scrolls an outlet into view and highlights it. */
  show(id: string) {
    markedId.value = id
    list.show(props.rows.findIndex(row => row.id === id))
  },
})
</script>

<template>
  <div ref="box" class="box" tabindex="0" role="region" aria-label="最新数据表，可上下滚动">
    <table>
      <colgroup>
        <col class="firm"><col class="outlet"><col class="state">
        <col v-for="column in columns" :key="column.key" :class="column.named ? (medium ? 'named' : 'wide') : 'value'">
        <col v-for="column in extraCols" :key="column.key" class="beside"><col class="curve"><col class="when">
      </colgroup>
      <thead>
        <tr>
          <th scope="col">企业</th><th scope="col">排放口</th><th scope="col">状态 ↓</th>
          <th v-for="column in columns" :key="column.key" scope="col" class="number">{{ column.label }} <small>{{ column.unit }}</small></th>
          <th v-for="column in extraCols" :key="column.key" scope="col" class="number beside">{{ column.label }} <small>{{ column.unit }}</small></th>
          <th scope="col"><span title="显示加粗因子的曲线">近 {{ curveOf }}趋势</span></th><th scope="col" class="number">时间</th>
        </tr>
      </thead>
      <tbody>
        <tr v-if="list.above.value" aria-hidden="true"><td :colspan="columns.length + extraCols.length + 5" :style="{ height: `${list.above.value}px` }" /></tr>
        <tr v-for="row in list.seen.value" :key="row.id" :class="{ marked: row.id === markedId }">
          <th scope="row" :title="plainText(row.enterpriseName)">
            <RouterLink :to="`/sources/${row.enterpriseId}`">{{ plainText(shortName(row.enterpriseName)) }}</RouterLink>
          </th>
          <td :title="`${row.code} ${plainText(row.name)}`">{{ plainText(row.name) }}</td>
          <td><StateTag v-bind="words.LatestState[row.state]" /></td>
          <td v-if="row.note" :colspan="columns.length + extraCols.length" class="why"><b>{{ describeSilence(row) }}</b> · {{ row.note }}</td>
          <td v-else-if="row.values.length === 0" :colspan="columns.length + extraCols.length" class="why">
            <b>有数据，无限值</b> · 请在企业档案中登记该排放口的因子和排放标准
          </td>
          <template v-else>
            <td v-for="column in columns" :key="column.key" class="cell">
              <template v-for="value in [column.of(row)]" :key="value?.code">
                <button v-if="value && value.value !== null" type="button" class="glass"
                  :class="[toneOf(value), { fresh: fresh.has(`${row.id}.${value.code}`) }]"
                  :tabindex="value.code === row.worst ? 0 : -1" @mouseenter="emitLook($event, row, value)" @mouseleave="emit('leave')"
                  @click="emitLook($event, row, value)">
                  <i :style="fillOf(value)" />
                  <span v-if="column.named" class="name">{{ nameOf(value.code) }}</span>
                  <em v-if="value.word" :title="value.word">{{ value.word.replace(/（.*）/, '') }}</em>
                  <component :is="value.code === row.worst ? 'b' : 'span'">{{ shortNumber(value.value) }}</component><small>{{ limitOf(value) }}</small>
                </button>
                <span v-else-if="value" class="none">缺数</span>
              </template>
            </td>
            <td v-for="column in extraCols" :key="column.key" class="number beside">
              {{ (column.of(row)?.value ?? null) === null ? '' : shortNumber(column.of(row)!.value!) }}
            </td>
          </template>
          <td class="spark"><SparkLine :values="row.curve" :limit="worstOf(row)?.limit" :lower="worstOf(row)?.lower" /></td>
          <td class="number when" :class="{ old: row.state === 'missing' }">{{ whenText(row.at) }}</td>
        </tr>
        <tr v-if="list.below.value" aria-hidden="true"><td :colspan="columns.length + extraCols.length + 5" :style="{ height: `${list.below.value}px` }" /></tr>
      </tbody>
    </table>
  </div>
</template>

<style scoped>
.box { flex: 1; min-height: 0; overflow: auto; }
table { width: 100%; min-width: 1120px; table-layout: fixed; border-collapse: separate; border-spacing: 0; font-size: 13px; }
.outlet { width: 116px; } .state { width: 88px; } .value { width: 110px; } .named { width: 134px; } .wide { width: 17%; } .beside { width: 62px; }
.curve { width: 162px; } .when { width: 70px; }
thead th {
  position: sticky; z-index: 2; top: 0; height: 32px; padding: 0 6px; background: #f0f4f2; color: var(--ink-2); font-weight: 600;
  text-align: left; white-space: nowrap;
}
thead .number { padding: 0 5px 0 0; }
thead .number { text-align: right; }
small { font-size: 12px; font-weight: 400; color: var(--ink-3); }
tbody tr { height: 27px; }
tbody td, tbody th {
  height: 27px; padding: 0 6px; border-bottom: 1px solid #edf1ef; overflow: hidden; font-weight: 400; text-align: left; text-overflow: ellipsis;
  white-space: nowrap;
}
tbody th, thead th:first-child { position: sticky; z-index: 1; left: 0; padding-left: 14px; }
tbody th { background: var(--surface); }
thead th:first-child { z-index: 3; }
tbody tr:hover td, tbody tr:hover th { background: #f3f8f6; }
.marked td, .marked th { background: var(--accent-soft); }
.cell { padding: 0 4px; }
.glass {
  position: relative; display: flex; align-items: center; justify-content: flex-end; width: 100%; height: 21px; padding: 0 5px; border: 0;
  overflow: hidden; background: #f5f7f6; font-variant-numeric: tabular-nums; cursor: pointer;
}
.glass > * { position: relative; }
.glass > i { position: absolute; top: 0; bottom: 0; left: 0; background: #dcebe6; }
.glass.near > i { background: #f5d998; }
.glass.over > i { background: #f3b3ab; }
.glass.over b { color: #7d1f15; }
.glass:focus-visible { outline-offset: -2px; }
.glass.fresh { box-shadow: inset 0 0 0 1.5px var(--accent); }
.name { margin-right: auto; padding-right: 6px; color: var(--ink-2); overflow: hidden; text-overflow: ellipsis; }
em { flex: 1; margin-right: 4px; overflow: hidden; text-align: left; text-overflow: ellipsis; font-style: normal; font-size: 12px; color: #265c94; }
.number { text-align: right; font-variant-numeric: tabular-nums; }
.none { color: var(--ink-3); }
.why { color: var(--ink-2); }
.spark { padding: 0 4px 0 10px; overflow: visible; }
tbody td:last-child, thead th:last-child { padding-right: 14px; }
.old { color: var(--near-text); }
</style>
