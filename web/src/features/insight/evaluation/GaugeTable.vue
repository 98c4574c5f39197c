<script setup lang="ts">
import { computed } from 'vue'
import type { Schemas } from '@/api/served'
import CellLink from '../counting/CellLink.vue'
import { changeOf } from './figures'

/** Every measure with its definition and formula, compared with the previous period. */
const props = defineProps<{ gauges: readonly Schemas['Gauge'][] }>()
const groups = computed(() => [...new Set(props.gauges.map(one => one.group))])
const coverageNote = ({ known, now }: Schemas['Gauge']) => (known && now.value !== null ? `（${known}）` : '')
function barStyle({ head, now, before }: Schemas['Gauge'], value: number | null) {
  const maxValue = Math.max(head.unit === '%' ? 100 : 0, Math.abs(now.value ?? 0), Math.abs(before.value ?? 0))
  return { width: `${100 * Math.abs(value ?? 0) / (maxValue || 1)}%` }
}
</script>

<template>
  <section v-for="group in groups" :key="group" class="card">
    <table :aria-label="group">
      <thead>
        <tr>
          <th scope="col" class="name"><h2>{{ group }}</h2></th><td class="plot" /><th scope="col">本期</th><th scope="col">上期</th>
          <th scope="col" class="change">变化</th><th scope="col" class="words">口径和算式</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="gauge in gauges.filter(one => one.group === group)" :key="gauge.head.key">
          <th scope="row" class="name">{{ gauge.head.title }}（{{ gauge.head.unit }}）</th>
          <td class="plot" aria-hidden="true"><i :style="barStyle(gauge, gauge.now.value)" /><i class="before"
            :style="barStyle(gauge, gauge.before.value)" /></td>
          <td><CellLink :cell="gauge.now" /></td>
          <td><CellLink :cell="gauge.before" /></td>
          <td class="change" :class="changeOf(gauge).tone">{{ changeOf(gauge).text }}</td>
          <td class="words">{{ gauge.head.definition }}<br><span class="hint">{{ gauge.working }}{{ coverageNote(gauge) }}</span></td>
        </tr>
      </tbody>
    </table>
  </section>
</template>

<style scoped>
.card { overflow-x: auto; }
table { width: 100%; min-width: 860px; table-layout: fixed; border-collapse: collapse; font-size: 13px; }
th, td { width: 9%; padding: 4px var(--gap-2); font-weight: 400; font-variant-numeric: tabular-nums; text-align: right; overflow-wrap: anywhere; }
thead th { color: var(--ink-2); } h2 { color: var(--ink); } tbody tr { border-top: 1px solid var(--line); }
.name { width: 17%; padding-left: 0; text-align: left; } .change { width: 17%; text-align: left; }
.words { width: 37%; text-align: left; } .plot { width: 11%; }
i { display: block; height: 9px; background: var(--series-1); } i.before { height: 5px; margin-top: 2px; background: #bcd4ce; }
</style>
