<script setup lang="ts">
import { computed } from 'vue'
import { dayText } from '@/ui/format'
import type { Progress } from './progress'

/** Chart of the visits done and closed per working day, compared with the plan and with the forecast of the current schedule. */
const props = defineProps<{ progress: Progress, publishBy: string }>()
type Day = Progress['days'][number]

const days = computed(() => props.progress.days)
const total = computed(() => Math.max(1, props.progress.all.total))
const findDayIndex = (day: string) => Math.max(0, days.value.filter(one => one.on <= day).length - 1)
const x = (at: number) => at / Math.max(1, days.value.length - 1) * 100
const y = (count: number) => 100 - count / total.value * 100
const positionStyle = (at: number, count: number) => ({ left: `${x(at)}%`, top: `${y(count)}%` })
const linePoints = (of: (day: Day) => number | null) => days.value.flatMap((day, at) => (of(day) === null ? [] : [`${x(at)},${y(of(day)!)}`])).join(' ')

const todayIndex = computed(() => findDayIndex(props.progress.today))
const deadlineIndex = computed(() => findDayIndex(props.progress.visitBy))
const isRunning = computed(() => days.value.at(-1)!.on >= props.progress.today)
const hasForecast = computed(() => days.value.some(day => day.forecast !== null) && props.progress.all.done < props.progress.all.total)
const gridValues = computed(() => {
  const step = [1, 2, 5, 10, 20, 50, 100, 200].find(size => size * 5 >= total.value) ?? 500
  return [0, 1, 2, 3, 4, 5].map(at => at * step).filter(mark => mark <= total.value)
})
const dateTicks = computed(() => {
  const candidates = [...(isRunning.value ? [todayIndex.value] : []), days.value.length - 1, 0,
    ...[1, 2, 3].map(part => Math.round(days.value.length * part / 4.2))]
  return candidates.filter((at, index) => at < days.value.length && candidates.slice(0, index).every(other => Math.abs(x(other) - x(at)) > 11))
})
// Early in the period the numbers appear to the right of today's line, where there is room.
const labelSide = computed(() => (x(todayIndex.value) < 25 ? 'right' : 'left'))
</script>

<template>
  <div class="pace" role="img" :aria-label="`已检查 ${progress.all.done} 家，已办结 ${progress.all.closed} 家，按计划应查 ${progress.all.expected} 家`">
    <div class="plot">
      <div v-for="mark in gridValues" :key="mark" class="grid" :style="{ top: `${y(mark)}%` }"><span>{{ mark }}</span></div>
      <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
        <polygon class="area" :points="`0,100 ${linePoints(day => day.done)} ${x(todayIndex)},100`" />
        <polyline class="planned" :points="linePoints(day => (day.on <= progress.visitBy ? day.planned : null))" />
        <polyline v-if="hasForecast" class="forecast" :points="`${x(todayIndex)},${y(progress.all.done)} ${linePoints(day => day.forecast)}`" />
        <polyline class="closed" :points="linePoints(day => day.closed)" />
        <polyline class="done" :points="linePoints(day => day.done)" />
      </svg>
      <div class="limit" :style="{ left: `${x(findDayIndex(publishBy))}%` }"><span>公开<br>期限</span></div>
      <div v-if="isRunning" class="today" :style="{ left: `${x(todayIndex)}%` }" />
      <i class="dot closed" :style="positionStyle(todayIndex, progress.all.closed)" /><i class="dot done"
        :style="positionStyle(todayIndex, progress.all.done)" />
      <i v-if="hasForecast && progress.reach !== null" class="dot hollow" :style="positionStyle(deadlineIndex, progress.reach)" />
      <p class="now" :class="labelSide"
        :style="{ left: `${x(todayIndex)}%`, top: `${labelSide === 'right' ? 2 : Math.min(64, y(progress.all.closed) + 10)}%` }">
        <span class="hint">按计划应查 {{ progress.all.expected }}</span>
        <b class="done">已检查 {{ progress.all.done }}</b><b class="closed">已办结 {{ progress.all.closed }}</b>
      </p>
      <p v-if="hasForecast && progress.reach !== null" class="reach" :class="{ short: progress.reach < progress.all.total, low: y(progress.reach) > 60 }"
        :style="positionStyle(deadlineIndex, progress.reach)">
        照现有排期<br><b>{{ progress.reach < progress.all.total ? `只能到 ${progress.reach}` : '可按期完成' }}</b>
      </p>
      <span v-for="at in dateTicks" :key="at" class="date" :class="{ strong: isRunning && at === todayIndex }" :style="{ left: `${x(at)}%` }">
        {{ isRunning && at === todayIndex ? '今天' : dayText(days[at]!.on) }}
      </span>
    </div>
  </div>
</template>

<style scoped>
.pace { flex: 1; min-height: 200px; padding: 18px 52px 34px 52px; font-size: 12px; }
.plot { position: relative; height: 100%; min-height: 150px; }
.plot > * { position: absolute; }
svg { left: 0; top: 0; width: 100%; height: 100%; overflow: visible; }
polyline { fill: none; stroke-width: 2; vector-effect: non-scaling-stroke; stroke-linejoin: round; }
.area { fill: var(--accent-soft); }
polyline.planned { stroke: var(--paused); stroke-width: 1.2; stroke-dasharray: 5 4; }
polyline.forecast { stroke: var(--accent); stroke-dasharray: 2 3; }
polyline.done { stroke: var(--accent); stroke-width: 2.5; } polyline.closed { stroke: var(--series-2); stroke-width: 1.5; }
.grid { left: 0; right: 0; border-top: 1px solid var(--line); }
.grid span { position: absolute; right: 100%; margin: -9px 8px 0 0; color: var(--ink-3); }
.today, .limit { top: -6px; bottom: 0; border-left: 1px solid var(--ink); }
.limit { border-left: 1px dashed var(--overdue); }
.limit span { position: absolute; top: 44%; left: 5px; color: var(--overdue-text); font-weight: 600; line-height: 1.3; white-space: nowrap; }
.dot { width: 8px; height: 8px; margin: -4px; border-radius: 50%; background: var(--accent); }
.dot.closed { background: var(--series-2); } .dot.hollow { border: 1px solid var(--accent); background: var(--surface); }
.now { display: flex; flex-direction: column; padding: 0 8px; font-size: 13px; line-height: 1.45; white-space: nowrap; }
.now.left { align-items: flex-end; transform: translateX(-100%); }
b.done { color: var(--accent); } b.closed { color: var(--series-2); }
.reach { margin-top: 16px; color: var(--accent); line-height: 1.3; text-align: right; white-space: nowrap; transform: translateX(-100%); }
.reach.short { color: var(--near-text); } .reach.low { margin-top: -38px; }
.date { top: 100%; margin-top: 5px; color: var(--ink-3); white-space: nowrap; transform: translateX(-50%); }
.date.strong { color: var(--ink); font-weight: 600; }
</style>
