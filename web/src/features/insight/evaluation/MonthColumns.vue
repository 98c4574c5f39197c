<script setup lang="ts">
import { computed } from 'vue'
import type { Schemas } from '@/api/served'

/** A chart of columns for each measure, of the last twelve months at most; a column opens its rows. */
const props = defineProps<{ table: Schemas['Breakdown'] }>()
const charts = computed(() => props.table.columns.map((head, at) => {
  const months = props.table.lines.slice(-12).map(line => ({ name: line.name, month: Number(line.key.slice(5)), cell: line.cells[at]! }))
  const most = Math.max(0, ...months.map(one => one.cell.value ?? 0))
  const [unit, divisor] = head.unit === '元' ? ['万元', 10_000] as const : [head.unit, 1] as const
  const text = (value: number) => String(value / divisor >= 10 ? Math.round(value / divisor) : Math.round(100 * value / divisor) / 100)
  return { head, unit, most, months: months.map(one => ({ ...one, text: text(one.cell.value ?? 0), height: 96 * (one.cell.value ?? 0) / (most || 1) })) }
}))
</script>

<template>
  <div class="charts">
    <section v-for="{ head, unit, most, months } in charts" :key="head.key" class="card">
      <h2>{{ table.lines.length > 12 ? '最近12个月的' : '各月' }}{{ head.title }}（{{ unit }}）</h2>
      <p v-if="most === 0" class="hint none">这段时间没有记录。</p>
      <ol v-else>
        <li v-for="one in months" :key="one.name">
          <RouterLink v-if="one.cell.rows > 0" :to="one.cell.path" :aria-label="`${one.name} ${one.text}${unit}`">
            {{ one.text }}<i :style="{ height: `${one.height}px` }" />
          </RouterLink>
          <small v-else-if="one.cell.value === null" :aria-label="`${one.name}无数据`">无数据</small>
          <template v-else>0</template>
          <span>{{ one.month }}月</span>
        </li>
      </ol>
    </section>
  </div>
</template>

<style scoped>
.charts { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(360px, 100%), 1fr)); gap: var(--gap-3); }
.none { padding: 56px 0; text-align: center; }
ol { display: flex; height: 134px; margin: 0; padding: 0; list-style: none; font-size: 11px; }
li { display: flex; flex: 1; flex-direction: column; justify-content: flex-end; min-width: 0; text-align: center; white-space: nowrap; }
small { align-self: center; padding-bottom: 4px; color: var(--ink-2); font-size: inherit; writing-mode: vertical-rl; }
a { text-decoration: none; } span { border-top: 1px solid var(--line); color: var(--ink-2); }
i { display: block; width: 64%; max-width: 44px; min-height: 1px; margin: 0 auto; background: var(--series-1); } a:hover i { background: var(--series-5); }
</style>
