<script setup lang="ts">
import type { Schemas } from '@/api/served'
import type { Load } from '@/ui/useLoad'
import { numberText } from '@/ui/format'
import DayLine from './DayLine.vue'
import OverviewPanel from './OverviewPanel.vue'

/** 今日与平日对比: compares today with usual days, because a number alone does not show whether it is high. */
type Measure = Schemas['CompareTodayMeasure']
defineProps<{ load: Load<Schemas['CompareTodayToday']>, waitsFor?: string }>()

const usualRange = (one: Measure) =>
  (one.low.length && one.line.length ? { low: one.low[one.line.length - 1]!, high: one.high[one.line.length - 1]! } : undefined)
/** Describes briefly how a number compares with the usual range. More orders or exceedances are worse, and so is a lower rate. */
function compareWithUsual(one: Measure): { word: string, tone: 'good' | 'near' | 'bad' | 'plain' } {
  const usual = usualRange(one)
  if (one.now === null) return { word: '暂无数据', tone: 'plain' }
  if (one.key === 'online') {
    const missing = one.behind.value ?? 0
    if (usual && one.now < usual.low) return { word: `低于平日，${missing} 个排放口缺失`, tone: 'near' }
    // The line ends with the last hour whose values are due. Loggers may have gone offline since.
    return missing ? { word: `${missing} 个排放口缺失`, tone: 'near' } : { word: `截至 ${one.line.length} 时的数据已到齐`, tone: 'good' }
  }
  if (!usual) return { word: '平日暂无数据', tone: 'plain' }
  if (one.now > usual.high) return { word: `比平日多 ${numberText(one.now - usual.high)}`, tone: 'bad' }
  return one.now < usual.low ? { word: `比平日少 ${numberText(usual.low - one.now)}`, tone: 'good' } : { word: '与平日相当', tone: 'good' }
}
const rangeText = (one: Measure) => {
  const usual = usualRange(one)
  if (!usual) return ''
  const span = usual.low === usual.high ? numberText(usual.low, 1) : `${numberText(usual.low, 1)}–${numberText(usual.high, 1)}`
  return `平日${one.key === 'online' ? '' : '此时'} ${span}`
}
</script>

<template>
  <OverviewPanel title="今日与平日对比" :hint="load.data.value?.days.length ? `灰色区域为近 ${load.data.value.days.length} 周同一天的常见范围` : undefined" :load="load"
    :waits-for="waitsFor">
    <template #default="{ data }">
      <RouterLink v-for="one in data.measures" :key="one.key" :to="one.behind.path" class="row" :title="one.behind.definition">
        <span><small>{{ one.title }}</small><b>{{ one.now === null ? '无' : numberText(one.now, 1) }}<i>{{ one.now === null ? '' : one.unit }}</i></b></span>
        <span class="say" :class="compareWithUsual(one).tone"><b>{{ compareWithUsual(one).word }}</b><small>{{ rangeText(one) }}</small></span>
        <DayLine :line="one.line" :low="one.low" :high="one.high" :bad="compareWithUsual(one).tone === 'bad'" :rate="one.key === 'online'" />
      </RouterLink>
    </template>
    <template #bones><i v-for="line in 3" :key="line" class="thick" /></template>
  </OverviewPanel>
</template>

<style scoped>
.row {
  display: grid; flex: 1; grid-template-columns: 96px minmax(0, 1fr) minmax(120px, 196px); align-items: center; gap: var(--gap-3); padding: 0 16px 0 14px;
  border-top: 1px solid var(--line); color: var(--ink);
}
.row:hover { background: #f7faf9; text-decoration: none; }
span { display: flex; flex-direction: column; line-height: 1.3; }
span > b { font-size: 28px; line-height: 1.1; font-weight: 600; font-variant-numeric: tabular-nums; }
i { margin-left: 3px; color: var(--ink-3); font-size: 13px; font-style: normal; font-weight: 400; }
small { color: var(--ink-2); font-size: 13px; }
.say > b { font-size: 14px; line-height: 1.5; }
.bad b { color: var(--overdue-text); } .near b { color: var(--near-text); } .good b { color: var(--in-time-text); } .plain b { color: var(--ink-2);
font-weight: 400; }
@media (max-width: 700px) { .row { grid-template-columns: 84px minmax(0, 1fr) 96px; min-height: 72px; } }
.thick { width: 100%; height: 34px; margin: 0; border-radius: 2px; background: #e9edeb; }
</style>
