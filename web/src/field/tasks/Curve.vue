<script setup lang="ts">
import { computed } from 'vue'
import { minuteText, shortNumber, toMillis } from '@/ui/format'
import type { Series } from './sights'

/** Charts 72 hourly values against the limit. The curve is red only beyond the limit, and has a gap where a value is missing. */
const props = withDefaults(defineProps<{ series: Series, height?: number }>(), { height: 150 })
const [width, left] = [340, 46]
const id = `beyond-${Math.random().toString(36).slice(2)}`
const plot = computed(() => {
  const { factor: { hours, bound }, outlet } = props.series
  const values = hours.filter(hour => hour !== null)
  const [top, floor] = [Math.max(bound!.upper * 1.15, ...values), props.height - 28]
  const x = (hour: number) => left + hour * (width - left - 4) / (hours.length - 1)
  const y = (value: number) => floor - Math.max(0, value) / top * (floor - 22)
  const line = hours.map((value, at) => value === null ? '' : `${(hours[at - 1] ?? null) === null ? 'M' : 'L'}${x(at)} ${y(value)}h.01`).join('')
  const times = hours.map((_, at) => ({ at, text: minuteText(toMillis(outlet.from) + at * 3_600_000) }))
  const worst = props.series.worst
  return {
    line, floor, upper: y(bound!.upper), lower: bound!.lower === null ? undefined : y(bound!.lower),
    days: times.filter(({ text }) => text.endsWith(' 00:00')).map(({ at, text }) => ({ x: x(at), text: `${Number(text.slice(8, 10))}日` })),
    worst: worst === undefined ? undefined : { x: Math.min(width - 22, Math.max(left + 22, x(hours.indexOf(worst)))), y: y(worst) - 6,
      text: shortNumber(worst) },
  }
})
</script>

<template>
  <svg :viewBox="`0 0 ${width} ${height}`" role="img" :aria-label="`${series.factor.name}近 72 小时的小时值，${series.over} 个小时超出限值`">
    <clipPath :id="id"><rect :width="width" :height="plot.upper" /><rect v-if="plot.lower" :y="plot.lower" :width="width" :height="height" /></clipPath>
    <path class="axis" :d="`M${left} ${plot.floor}H${width}${plot.days.map(day => `M${day.x} ${plot.floor}v5`).join('')}`" />
    <path class="limit" :d="`M${left} ${plot.upper}H${width}${plot.lower ? `M${left} ${plot.lower}H${width}` : ''}`" />
    <path class="values" :d="plot.line" />
    <path v-if="series.factor.bound!.byHour" class="values over" :d="plot.line" :clip-path="`url(#${id})`" />
    <text class="red" x="0" :y="plot.upper - 3">限值</text>
    <text class="red" x="0" :y="plot.upper + 15">{{ series.factor.bound!.upper }}</text>
    <text v-if="plot.lower" class="red" x="0" :y="plot.lower + 15">{{ series.factor.bound!.lower }}</text>
    <text v-if="plot.worst" class="red" :x="plot.worst.x" :y="plot.worst.y" text-anchor="middle">{{ plot.worst.text }}</text>
    <text v-for="day in plot.days" :key="day.x" :x="Math.min(day.x, width - 20)" :y="height - 4" text-anchor="middle">{{ day.text }}</text>
  </svg>
</template>

<style scoped>
svg { display: block; width: 100%; }
path { fill: none; }
text { fill: var(--ink-2); font-size: 16px; }
.red { fill: var(--bad); }
.axis { stroke: var(--edge); }
.limit { stroke: var(--bad); stroke-width: 1.5; stroke-dasharray: 5 4; }
.values { stroke: var(--accent); stroke-width: 2.5; stroke-linecap: round; stroke-linejoin: round; }
.over { stroke: var(--bad); }
</style>
