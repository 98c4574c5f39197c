<script setup lang="ts">
import { computed } from 'vue'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import StateTag from '@/ui/StateTag.vue'
import { numberText } from '@/ui/format'
import CellLink from '../counting/CellLink.vue'

/** One indicator: its value compared with its target, and its values by county. */
const props = defineProps<{ reading: Schemas['IndicatorReading'] }>()
const standing = computed(() => words.IndicatorStanding[props.reading.standing])
const isRate = computed(() => props.reading.unit === '%')
const scaleMax = computed(() => Math.max(isRate.value ? 100 : props.reading.target, props.reading.cell?.value ?? 0))
const barPercent = (value?: number | null) => `${100 * (value ?? 0) / scaleMax.value}%`
const formatValue = (value: number) => `${numberText(value, 2)}${props.reading.unit}`
</script>

<template>
  <article class="card" :class="standing.tone" :aria-label="reading.name">
    <h3>{{ reading.name }}</h3>
    <p class="value">
      <template v-if="reading.cell && reading.cell.value !== null">
        <b><CellLink :cell="reading.cell" /></b>{{ reading.unit }}
        <span v-if="isRate" class="hint">{{ numberText(reading.cell.part) }} / {{ numberText(reading.cell.whole) }}</span>
      </template>
      <b v-else class="none" aria-hidden="true">—</b>
      <StateTag v-bind="standing" />
    </p>
    <div class="bar" aria-hidden="true"><i :style="{ width: barPercent(reading.cell?.value) }" /><u :style="{ left: barPercent(reading.target) }" /></div>
    <p class="aims">
      <span>目标 {{ formatValue(reading.target) }}（{{ reading.binding ? '约束性' : '预期性' }}）</span>
      <span v-if="typeof reading.forecast === 'number'">年底预计 {{ formatValue(reading.forecast) }}</span>
    </p>
    <p v-if="!reading.cell" class="hint">{{ reading.definition }}</p>
    <el-popover v-else trigger="click" :width="380" placement="bottom-start" :persistent="false">
      <template #reference><el-button link type="primary" class="no-print">口径和各区县</el-button></template>
      <dl class="term-list">
        <dt>口径</dt><dd>{{ reading.definition }}</dd>
        <dt>时段</dt><dd>{{ reading.days }}</dd>
        <template v-if="reading.forecastBy"><dt>预计</dt><dd>{{ reading.forecastBy }}</dd></template>
        <template v-if="reading.reached"><dt>参照</dt><dd>规划所载：{{ reading.reached }}</dd></template>
      </dl>
      <ul class="counties">
        <li v-for="{ members: [area], cells: [cell] } in reading.counties" :key="area!.key">
          <span>{{ area!.name }}</span>
          <div class="bar" aria-hidden="true"><i :style="{ width: barPercent(cell!.value) }" /></div>
          <CellLink :cell="cell!" />
        </li>
      </ul>
    </el-popover>
  </article>
</template>

<style scoped>
.card { display: flex; flex-direction: column; align-items: stretch; gap: var(--gap-1); padding: var(--gap-3) var(--gap-4); }
.card .el-button { align-self: flex-start; }
h3 { flex: 1; font-weight: 400; color: var(--ink-2); }
.value { display: flex; align-items: baseline; gap: var(--gap-1); }
.value b { font-size: var(--text-figure); font-weight: 600; font-variant-numeric: tabular-nums; line-height: 1.2; }
.value .state-tag { margin-left: auto; }
.value a { color: var(--ink); text-decoration: underline dotted var(--ink-3) 1px; text-underline-offset: 4px; }
.value .hint { margin-left: var(--gap-2); }
.none { color: var(--paused-text); }
.bar { position: relative; height: 8px; background: var(--line); border-radius: 4px; }
.bar i { display: block; height: 100%; background: var(--accent); border-radius: 4px; }
.bar u { position: absolute; top: -3px; width: 2px; height: 14px; margin-left: -2px; background: var(--ink); }
.good .bar i { background: var(--in-time); }
.blue .bar i { background: var(--alarm-blue); }
.near .bar i { background: var(--near); }
.bad .bar i { background: var(--overdue); }
.aims { display: flex; justify-content: space-between; gap: var(--gap-2); margin-top: 2px; color: var(--ink-2); font-size: 12px; }
.counties { max-height: 300px; margin: var(--gap-2) 0 0; padding: 0; overflow: auto; list-style: none; }
.counties li { display: grid; grid-template-columns: 7em 1fr 4.5em; align-items: center; gap: var(--gap-2); padding: 2px 0; }
.counties li > :last-child { text-align: right; }
</style>
