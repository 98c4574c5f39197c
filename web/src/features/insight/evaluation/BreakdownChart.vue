<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import type { Schemas } from '@/api/served'
import { plainText } from '@/ui/format'
import CellLink from '../counting/CellLink.vue'

/** Bars that read as a table too. A click on a heading draws that measure and sorts by it. */
const props = withDefaults(defineProps<{ table: Schemas['Breakdown'], /** Lines of one page. */ size?: number }>(), { size: 10 })
const [drawnColumn, page, searchText] = [ref<number>(), ref(1), ref('')]
watch([drawnColumn, searchText, () => props.table], () => { page.value = 1 })

const valueOf = (line: Schemas['BreakdownLine']) => line.cells[drawnColumn.value ?? 0]?.value ?? null
const shownLines = computed(() => {
  const lines = props.table.lines.filter(line => `${line.name} ${line.about ?? ''}`.includes(searchText.value.trim()))
  return drawnColumn.value === undefined ? lines : lines.sort((one, other) => (valueOf(other) ?? -Number.MAX_VALUE) - (valueOf(one) ?? -Number.MAX_VALUE))
})
const maxValue = computed(() => Math.max(0, ...props.table.lines.map(line => Math.abs(valueOf(line) ?? 0))) || 1)
</script>

<template>
  <section class="card">
    <header>
      <h2>{{ table.title }}</h2>
      <el-input v-if="table.lines.length > size" v-model="searchText" size="small" clearable :placeholder="`查找${table.heading}`"
        :aria-label="`查找${table.heading}`" />
    </header>
    <p v-if="!table.lines.length" class="hint">该时段无记录。</p>
    <table v-else :aria-label="table.title">
      <thead>
        <tr>
          <th scope="col" class="name">{{ table.heading }}</th><td />
          <th v-for="(head, at) in table.columns" :key="head.key" scope="col">
            <button type="button" :aria-pressed="at === (drawnColumn ?? 0)" :title="head.definition" @click="drawnColumn = at">
              {{ head.title }}<br>（{{ head.unit }}）
            </button>
          </th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="line in shownLines.slice((page - 1) * size, page * size)" :key="line.key" :class="{ warned: line.warning }">
          <th scope="row" class="name">
            {{ plainText(line.name) }} <small v-if="line.about">{{ line.about }}</small><strong v-if="line.warning">{{ line.warning }}</strong>
          </th>
          <td class="plot" :class="{ long: table.columns.length < 3 }" aria-hidden="true">
            <div><i :class="{ below: (valueOf(line) ?? 0) < 0 }" :style="{ width: `${100 * Math.abs(valueOf(line) ?? 0) / maxValue}%` }" /></div>
          </td>
          <td v-for="(cell, at) in line.cells" :key="at"><CellLink :cell="cell" /></td>
        </tr>
      </tbody>
      <tfoot><tr><th scope="row" class="name">合计</th><td /><td v-for="(cell, at) in table.total" :key="at"><CellLink :cell="cell" /></td></tr></tfoot>
    </table>
    <el-pagination v-model:current-page="page" :total="shownLines.length" :page-size="size" layout="total, prev, pager, next" size="small"
      hide-on-single-page />
  </section>
</template>

<style scoped>
.card { min-width: 0; overflow-x: auto; }
header { display: flex; align-items: baseline; justify-content: space-between; } header .el-input { width: 160px; }
table { width: 100%; border-collapse: collapse; font-size: 13px; }
th, td { width: 1%; padding: 3px 0 3px var(--gap-3); font-weight: 400; font-variant-numeric: tabular-nums; text-align: right; white-space: nowrap; }
thead th { color: var(--ink-2); font-size: 12px; vertical-align: bottom; } tfoot { border-top: 1px solid var(--line); }
button { padding: 0; border: 0; background: none; color: inherit; font: inherit; line-height: 1.3; text-align: right; cursor: pointer; }
button[aria-pressed='true'] { color: var(--accent); font-weight: 600; }
.name { width: auto; min-width: 7em; padding-left: 0; text-align: left; white-space: normal; }
small { color: var(--ink-3); font-size: 12px; } strong { display: block; color: var(--near-text); font-size: 12px; font-weight: 400; }
.plot { width: 28%; } .plot.long { width: 42%; } .plot div { min-width: 48px; height: 12px; background: var(--page); }
i { display: block; height: 100%; background: var(--series-1); } i.below { background: var(--series-2); } .warned i { background: var(--near); }
.el-pagination { justify-content: flex-end; margin-top: var(--gap-2); }
</style>
