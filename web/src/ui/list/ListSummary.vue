<script setup lang="ts" generic="Row extends object">
import { computed } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { headOf, isFigure, type Column } from './columns'
import { stepOf } from './declared'
import RowStep from './RowStep.vue'

/** The leading rows of a list, with a link to all of them. */
const props = defineProps<{ title: string, columns: Column<Row>[], rows: Row[], total: number, problem?: string, rowPath?: (row: Row) => string }>()
defineSlots<{ default: (props: { column: Column<Row>, row: Row }) => unknown }>()

const MOST_COLUMNS = 5
const [{ path }, router] = [useRoute(), useRouter()]
const shown = computed(() => props.columns.filter(column => !column.hidden).slice(0, MOST_COLUMNS))
const hasSteps = computed(() => props.rows.some(stepOf))
</script>

<template>
  <section v-if="total || problem" class="list-summary" :aria-label="title">
    <header>
      <h2><RouterLink :to="path">{{ title }}</RouterLink></h2>
      <span v-if="problem" class="hint">{{ problem }}</span>
      <RouterLink v-else :to="path">{{ total > rows.length ? `查看全部 ${total} 条` : '打开列表' }} ›</RouterLink>
    </header>
    <table v-if="rows.length">
      <thead>
        <tr>
          <th v-for="column in shown" :key="column.key" :class="{ figure: isFigure(column) }">{{ headOf(column) }}</th>
          <th v-if="hasSteps">下一步</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="(row, at) in rows" :key="at" @click="router.push(rowPath?.(row) ?? path)">
          <td v-for="column in shown" :key="column.key" :class="{ figure: isFigure(column) }"><slot :column="column" :row="row" /></td>
          <td v-if="hasSteps"><RowStep :step="stepOf(row)" :urgent="false" /></td>
        </tr>
      </tbody>
    </table>
  </section>
</template>

<style scoped>
.list-summary { overflow-x: auto; border: 1px solid var(--line); border-radius: var(--radius); background: var(--surface); }
header { display: flex; align-items: baseline; justify-content: space-between; gap: var(--gap-3); padding: var(--gap-2) var(--gap-4); }
h2 { font-size: 16px; }
h2 a { color: var(--ink); }
table { width: 100%; min-width: 640px; border-collapse: collapse; }
th, td { padding: 6px var(--gap-4); border-top: 1px solid var(--line); text-align: left; }
td { max-width: 22em; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
th { color: var(--ink-2); font-size: 13px; font-weight: 400; }
tbody tr { cursor: pointer; }
tbody tr:hover { background: var(--page); }
.figure { text-align: right; }
</style>
