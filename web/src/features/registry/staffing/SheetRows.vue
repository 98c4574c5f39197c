<script setup lang="ts">
import { computed, ref, useId, watch } from 'vue'
import { commonRemarks } from '@/features/registry/imports/repeatedRemarks'
import CommonRemarks from '@/features/registry/imports/CommonRemarks.vue'
import { plainText } from '@/ui/format'
import SheetCell from './SheetCell.vue'
import { has, keyOf, type Remark, type Row, type Sheet, type SheetInHand } from './sheet'

/** The rows of the sheet; every cell can be typed in. */
const props = defineProps<{ view: Sheet, sheet: SheetInHand }>()
const id = useId()
const widths: Record<string, number> = { 姓名: 72, 单位: 104, 职务: 80, 岗位: 200, 执法证号: 104, 有效期至: 92, 登录名: 72, 同名: 64 }
const defaultColumns = ['姓名', '单位', '职务', '岗位', '执法证号', '有效期至', '登录名']
const everyColumn = ref(false)
const everyRow = ref(false)
const MIN_ROWS = 12

// Neither rows nor columns move while somebody corrects them: a row keeps the place that it first had, and a column that was needed stays.
const places = ref(new Map<string, number>())
const neededColumns = ref(new Set<string>())
watch(props.sheet.rows, rows => {
  const first = places.value.size === 0
  for (const row of rows) {
    if (!places.value.has(keyOf(row))) places.value.set(keyOf(row), !first ? 0 : has(row, 'fault') ? 1 : has(row, 'doubt') ? 2 : 3)
    for (const remark of row.remarks) if (remark.kind !== 'note' && remark.column !== '同名') neededColumns.value.add(remark.column)
  }
}, { immediate: true })

const columns = computed(() => props.view.columns.filter(column => everyColumn.value || defaultColumns.includes(column) || neededColumns.value.has(column)))
const common = computed(() => commonRemarks(props.sheet.rows.value.map(row => row.remarks.filter(remark => remark.kind !== 'fault'))))
const ownRemarks = (row: Row) => row.remarks.filter(remark => remark.kind === 'fault' || !common.value.has(remark))
const placeOf = (row: Row) => places.value.get(keyOf(row)) ?? 0
const sortedRows = computed(() => [...props.sheet.rows.value].sort((one, other) => placeOf(one) - placeOf(other)))
const shownRows = computed(() => sortedRows.value.filter((row, index) => everyRow.value || index < MIN_ROWS || placeOf(row) < 3 || ownRemarks(row).length > 0))
const toCheck = computed(() => sortedRows.value.filter(row => has(row, 'fault') || has(row, 'doubt')).length)
const severityOf = (row: Row, column: string) =>
  (['fault', 'doubt'] as const).find(kind => row.remarks.some(remark => remark.kind === kind && remark.column === column))
const countSameRemark = (remark: Remark) => sortedRows.value.filter(row => row.remarks.some(one => one.message === remark.message)).length
const lists: Record<string, string> = { 单位: `${id}-units`, 岗位: `${id}-posts` }
</script>

<template>
  <header class="in-row-wide inset">
    <h2>名单</h2>
    <span class="hint">{{ sortedRows.length }} 行{{ toCheck ? `，待核对 ${toCheck} 行` : '' }}；点击单元格可直接修改，修改后自动保存</span>
    <span class="grow" />
    <el-checkbox v-model="everyColumn">显示全部列</el-checkbox>
    <el-button size="small" @click="sheet.add({})">加一行</el-button>
  </header>
  <CommonRemarks :remarks="common.list" />
  <div class="frame">
    <table>
      <thead>
        <tr>
          <th scope="col">行</th>
          <th v-for="column in columns" :key="column" scope="col" :style="{ minWidth: `${widths[column] ?? 124}px` }">{{ column }}</th>
          <th scope="col">核对</th>
          <th scope="col"><span class="only-read">操作</span></th>
        </tr>
      </thead>
      <tbody v-for="row in shownRows" :key="keyOf(row)" :class="{ faulty: has(row, 'fault') }">
        <tr>
          <th scope="row" :title="row.sheet ?? undefined">{{ row.number }}</th>
          <td v-for="column in columns" :key="column" class="cell">
            <SheetCell :value="row.cells[sheet.at(column)] ?? ''" :class="[severityOf(row, column), { name: column === '姓名' }]" :list="lists[column]"
              :placeholder="column === '登录名' ? row.userName : undefined" :aria-label="`第${row.number}行${column}`"
              @typed="text => sheet.set(row, column, text)" />
          </td>
          <td class="unbroken">
            <b v-if="has(row, 'fault')" class="fault">需更正</b><b v-else-if="has(row, 'doubt')" class="doubt">请留意</b><span v-else class="good">✓ 可导入</span>
          </td>
          <td class="unbroken"><button type="button" class="as-link" :aria-label="`删除第${row.number}行`" @click="sheet.remove([row])">删去</button></td>
        </tr>
        <tr v-if="ownRemarks(row).length" class="remarks">
          <td />
          <td :colspan="columns.length + 2">
            <p v-for="remark in ownRemarks(row)" :key="remark.message" :class="remark.kind">
              {{ plainText(remark.message) }}
              <button v-for="fix in remark.fixes" :key="fix.word" type="button" class="fix" @click="sheet.settle(remark, fix.word)">{{ fix.word }}</button>
              <RouterLink v-if="remark.kind === 'fault' && remark.column === '单位'" to="/opening/agency">登记机构 ›</RouterLink>
              <span v-if="remark.fixes.length && countSameRemark(remark) > 1" class="hint">（一次改 {{ countSameRemark(remark) }} 行）</span>
            </p>
          </td>
        </tr>
      </tbody>
    </table>
  </div>
  <p v-if="shownRows.length < sortedRows.length" class="more hint">
    另有 {{ sortedRows.length - shownRows.length }} 行，均无问题 <button type="button" class="as-link" @click="everyRow = true">展开 ›</button>
  </p>
  <datalist :id="lists.单位"><option v-for="unit in view.units" :key="unit" :value="unit" /></datalist>
  <datalist :id="lists.岗位"><option v-for="post in view.posts" :key="post" :value="post" /></datalist>
</template>

<style scoped>
h2 { font-size: var(--text); }
.frame { overflow-x: auto; position: relative; }
table { width: 100%; font-size: var(--text-table); }
th, td { padding: 6px; text-align: left; }
th:first-child { padding-left: var(--gap-4); }
thead th { background: #f0f4f2; color: var(--ink-2); white-space: nowrap; }
tbody { border-top: 1px solid var(--line); } tbody th { color: var(--ink-3); font-weight: 400; }
.faulty { background: #fdf4f3; }
.cell { padding: 2px 0; }
.remarks td { padding-top: 0; } .remarks p + p { margin-top: 2px; }
.name { font-weight: 600; }
.fault { color: var(--overdue-text); } .doubt { color: var(--near-text); } .note { color: var(--ink-3); } .good { color: var(--in-time-text); }
input.fault { border-color: var(--overdue); background: var(--surface); } input.doubt { font-weight: 600; }
.fix { margin: 2px 4px 2px 0; padding: 0 8px; border: 1px solid #cfd7d3; border-radius: var(--radius); background: var(--surface); cursor: pointer; }
.fix:hover { border-color: var(--accent); color: var(--accent); }
.more { padding: var(--gap-2) var(--gap-4); border-top: 1px solid var(--line); }
</style>
