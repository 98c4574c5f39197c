<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { plainText } from '@/ui/format'
import { folded, lettersOf, partOf, type RowNote, type SheetView, type ShownRow } from './sheet'

/** Shows the original sheet on white, and its interpretation on blue above the columns and beside the rows. */
const props = defineProps<{
  view: SheetView
  /** For each column of the file, its title in the template; empty if a person has chosen to skip the column. */
  chosen: Record<number, string | undefined>
  notes?: ReadonlyMap<number, RowNote>
  busy: boolean
}>()
const emit = defineEmits<{ choose: [at: number, column: string] }>()

const width = computed(() => Math.max(...props.view.sheet.rows.map(row => row.cells.length)))
const usedTitles = computed(() => new Set(Object.values(props.chosen)))
const places = computed(() => Array.from({ length: width.value }, (_, at) => {
  const [heading, title] = [props.view.headings.find(one => one.at === at), props.chosen[at]]
  const word = heading?.givesUnit ? '各行的单位' : title === '' ? '不读' : heading?.likely ? `是否为${heading.likely}？` : heading ? '未读' : ''
  const unsure = title === undefined ? Boolean(heading && !heading.givesUnit) : heading?.how === 'similar' && title === heading.column
  return { at, heading, title, unsure, ...title ? partOf(title, props.view) : { factor: word, part: '' } }
}))
const isRepeated = (title: string) => props.view.columns.some(one => one.title === title && one.repeats)
// The columns of one factor are grouped under its name.
const groups = computed(() => places.value.reduce<(typeof places.value)[]>((all, place) => {
  const last = all[all.length - 1]
  if (last && place.title && last[0]!.title && last[0]!.factor === place.factor && !isRepeated(place.title)) last.push(place)
  else all.push([place])
  return all
}, []).map(members => ({ members, split: members.length > 1 || Boolean(members[0]!.part) })))
const optionGroups = computed(() => [false, true].map(rare => props.view.columns.filter(one => one.rare === rare)).filter(some => some.length))

const openedFolds = ref(new Set<number>())
watch(() => props.view, () => { openedFolds.value = new Set() })
const isPlain = (row: ShownRow) => row.part === 'row' && (props.notes?.get(row.number)?.look ?? 'compliant') === 'compliant'
const lines = computed(() => folded(props.view.sheet.rows, isPlain, openedFolds.value))

function cellsOf(row: ShownRow) {
  const merged = props.view.sheet.merged.filter(one => one.row <= row.number && row.number < one.row + one.rows)
  const marks = props.notes?.get(row.number)?.cells ?? {}
  return places.value.flatMap(({ at, factor, part }) => {
    const span = merged.find(one => one.column <= at && at < one.column + one.columns)
    if (span && (span.row !== row.number || span.column !== at)) return []
    const rows = span ? props.view.sheet.rows.filter(one => one.number >= span.row && one.number < span.row + span.rows).length : 1
    // Among a factor's columns, an exceedance is shown in the one that is compared with the limit.
    const isCompared = part === (usedTitles.value.has(`${factor}折算`) ? '折算' : '')
    const look = isCompared || (part !== '排放量' && (marks[factor] === 'invalid' || marks[factor] === 'waiting')) ? marks[factor] : undefined
    return [{ at, text: plainText(row.cells[at] ?? ''), rows, columns: span ? Math.min(span.columns, width.value - at) : 1, look }]
  })
}
const aboveText = (row: ShownRow) => plainText(row.cells.filter(Boolean).join('　　'))
const noteOf = (row: ShownRow) => props.notes?.get(row.number) ?? { text: row.remark, look: row.remark.includes('不符') ? 'waiting' : '' }
const choose = (at: number, event: Event) => emit('choose', at, (event.target as HTMLSelectElement).value)
</script>

<template>
  <div class="frame" tabindex="0" role="region" aria-label="原表和读法">
    <table>
      <thead>
        <tr v-for="level in 2" :key="level" class="reading">
          <th v-if="level === 1" rowspan="2" scope="row">读作</th>
          <template v-for="{ members, split } in groups" :key="members[0]!.at">
            <th v-if="split && level === 1" :colspan="members.length" scope="colgroup">{{ members[0]!.factor }}</th>
            <th v-for="one in split === (level === 2) ? members : []" :key="one.at" :rowspan="split ? 1 : 2" scope="col"
              :class="{ unsure: one.unsure, unread: one.title === '', converted: one.part === '折算' }">
              {{ split ? one.part || '实测' : one.factor }}<template v-if="one.heading">
                <i aria-hidden="true">▾</i>
                <select :value="one.title ?? '?'" :disabled="busy" :aria-label="`${lettersOf(one.at)}列${one.heading.title}对应`" @change="choose(one.at, $event)">
                  <option value="?" disabled>请选择</option>
                  <option v-if="one.heading.likely && !usedTitles.has(one.heading.likely)" :value="one.heading.likely">是{{ one.heading.likely }}</option>
                  <option value="">不读取，不影响各行含义</option>
                  <optgroup v-for="(some, at) in optionGroups" :key="at" :label="at ? '其他' : '读作'">
                    <option v-for="column in some" :key="column.title" :value="column.title"
                      :disabled="!column.repeats && usedTitles.has(column.title) && one.title !== column.title">
                      {{ column.title }}{{ column.required ? '（必填）' : '' }}
                    </option>
                  </optgroup>
                </select>
              </template>
            </th>
          </template>
          <th v-if="level === 1" rowspan="2" scope="col" class="note">该行识别为</th>
        </tr>
        <tr class="letters"><td /><td v-for="one in places" :key="one.at">{{ lettersOf(one.at) }}</td><td class="note" /></tr>
      </thead>
      <tbody>
        <template v-for="(line, at) in lines" :key="at">
          <tr v-if="'row' in line" :class="line.row.part">
            <th scope="row">{{ line.row.number }}</th>
            <td v-if="line.row.part === 'above'" :colspan="width">{{ aboveText(line.row) }}</td>
            <td v-for="cell in line.row.part === 'above' ? [] : cellsOf(line.row)" :key="cell.at" :rowspan="cell.rows" :colspan="cell.columns"
              :class="cell.look">
              {{ cell.text }}
            </td>
            <td :class="['note', noteOf(line.row).look]">{{ plainText(noteOf(line.row).text) }}</td>
          </tr>
          <tr v-else>
            <th scope="row">⋮</th>
            <td :colspan="width" class="fold">
              <button type="button" class="as-link" @click="openedFolds.add(line.from)">展开第 {{ line.from }} 至 {{ line.to }} 行</button>
            </td>
            <td class="note">{{ line.count }} 行{{ notes ? '，均无问题' : '' }}</td>
          </tr>
        </template>
      </tbody>
    </table>
  </div>
  <p v-if="view.sheet.omitted" class="hint omitted">表格较长，中间的 {{ view.sheet.omitted }} 行未列出；这些行仍会读取和检查。</p>
</template>

<style scoped>
.frame { overflow: auto; max-height: calc(100vh - 250px); min-height: 200px; border-top: 1px solid var(--line); }
table { width: 100%; border-collapse: separate; border-spacing: 0; font-size: 12.5px; font-variant-numeric: tabular-nums; }
th, td { padding: 4px 6px; border-right: 1px solid var(--line); border-bottom: 1px solid var(--line); background: var(--surface); text-align: center; }
.row td, .left td { max-width: 260px; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
.reading th { position: relative; min-width: 38px; border-color: var(--surface); background: #dce8f7; color: #1f4e8c; white-space: nowrap; }
.reading th:focus-within { outline: 2px solid var(--accent); outline-offset: -2px; }
.reading i { font-size: 10px; font-style: normal; }
.reading select { position: absolute; top: 0; left: 0; width: 100%; height: 100%; opacity: 0; cursor: pointer; }
.reading .converted { background: #2b68b5; color: var(--surface); }
.reading .unsure { background: #fdf0d0; color: var(--near-text); } .reading .unread { background: var(--page); color: var(--ink-2); font-weight: 400; }
.letters td, tbody th { background: var(--page); color: var(--ink-2); font-weight: 400; } .letters td { padding: 1px; }
.heading td { background: #f7f8f7; font-weight: 600; } .above td { text-align: left; }
.left td, td.invalid { background: repeating-linear-gradient(135deg, var(--surface), var(--surface) 5px, #edf0ee 5px, #edf0ee 7px); color: var(--ink-2); }
td.exceeded { background: #fbe0dd; color: var(--overdue-text); font-weight: 600; }
td.waiting, td.warned { background: #fdf0d0; color: var(--near-text); font-weight: 600; }
table tr .note.note { position: sticky; right: 0; width: 170px; min-width: 150px; background: #ebf1fa; text-align: left; white-space: normal; }
.note { color: #1f4e8c; } .heading .note { font-weight: 400; } .left .note:not(.waiting), td.note.invalid { color: #1f4e8c; }
.note.refused { color: var(--overdue-text); font-weight: 600; }
.omitted { padding: var(--gap-2) 14px; }
@media (max-width: 700px) { table tr .note.note { position: static; } }
</style>
