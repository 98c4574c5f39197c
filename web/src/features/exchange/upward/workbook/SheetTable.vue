<script setup lang="ts">
import { useEventListener } from '@vueuse/core'
import { computed } from 'vue'
import { contains, joinAreas, nameColumn, placeKey, type Area, type Cell, type Sheet } from './workbook'

/** A sheet with its merges. If it is selectable, cells are chosen as in an office program: by dragging, with Shift, or by their row or column. */
const props = defineProps<{ sheet: Sheet, selectable?: boolean, toneOf: (cell: Cell) => string | undefined }>()
defineSlots<{ default: (props: { cell: Cell }) => unknown }>()
const selection = defineModel<Area>('selection')

const rows = computed(() => {
  const all = Array.from({ length: props.sheet.rows }, (): Cell[] => [])
  for (const cell of props.sheet.cells) all[cell.row - 1]?.push(cell)
  return all
})
const widths = computed(() => props.sheet.widths.map(width => Math.min(320, Math.max(64, Math.round(width * 7.5)))))
const tableWidth = computed(() => `${widths.value.reduce((sum, width) => sum + width, 36)}px`)

let anchor: Area | undefined
let isDragging = false
useEventListener('mouseup', () => { isDragging = false })
const areaOf = (cell: Cell): Area => ({ top: cell.row, left: cell.column, bottom: cell.row, right: cell.column })
const wholeRow = (row: number): Area => ({ top: row, left: 1, bottom: row, right: widths.value.length })
const wholeColumn = (column: number): Area => ({ top: 1, left: column, bottom: props.sheet.rows, right: column })

function select(area: Area, event: MouseEvent | KeyboardEvent) {
  if (!props.selectable) return
  if (!event.shiftKey || !anchor) anchor = area
  isDragging = event.type === 'mousedown'
  selection.value = joinAreas(anchor, area)
}
function extend(area: Area) {
  if (isDragging && anchor) selection.value = joinAreas(anchor, area)
}
const classesOf = (cell: Cell) =>
  [props.toneOf(cell), cell.align, { boxed: cell.boxed, bold: cell.bold, selected: selection.value && contains(selection.value, cell) }]
</script>

<template>
  <div class="sheet" tabindex="0" role="region" :aria-label="`工作表：${sheet.name}`">
    <table :class="{ selectable }" :style="{ width: tableWidth }">
      <thead>
        <tr>
          <td class="corner" />
          <th v-for="(width, at) in widths" :key="at" scope="col" :style="{ width: `${width}px` }"
            @mousedown="select(wholeColumn(at + 1), $event)" @mouseenter="extend(wholeColumn(at + 1))">{{ nameColumn(at + 1) }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="(cells, at) in rows" :key="at">
          <th scope="row" @mousedown="select(wholeRow(at + 1), $event)" @mouseenter="extend(wholeRow(at + 1))">{{ at + 1 }}</th>
          <td v-for="cell in cells" :key="placeKey(cell)" :rowspan="cell.rows" :colspan="cell.columns" :class="classesOf(cell)"
            :data-cell="`${nameColumn(cell.column)}${cell.row}`" :tabindex="selectable ? 0 : undefined"
            @mousedown="select(areaOf(cell), $event)" @mouseenter="extend(areaOf(cell))" @keydown.enter="select(areaOf(cell), $event)">
            <slot :cell="cell" />
          </td>
        </tr>
      </tbody>
    </table>
  </div>
</template>

<style scoped>
.sheet { max-height: calc(100vh - 300px); min-height: 240px; overflow: auto; border: 1px solid var(--line); }
table { table-layout: fixed; font-size: var(--text-table); }
.selectable { cursor: cell; user-select: none; }
th, .corner { border: 1px solid var(--line); background: var(--page); color: var(--ink-3); font-weight: 400; text-align: center; }
.corner { width: 36px; }
tbody td { height: 30px; padding: 2px 4px; white-space: pre; }
tbody td.boxed { border: 1px solid var(--paused); }
tbody td.boxed, tbody td:not([colspan='1']) { overflow-wrap: anywhere; white-space: pre-wrap; }
.center { text-align: center; } .right { text-align: right; } .bold { font-weight: 600; }
.counted { background: var(--accent-soft); } .asked { background: #fdf3d7; } .typed { background: #e6effa; }
.selected { box-shadow: inset 0 0 0 2px var(--accent); }
</style>
