<script setup lang="ts">
import { computed, ref } from 'vue'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { useWidth } from '@/ui/list/useWidth'
import { useLoad } from '@/ui/useLoad'
import { DAY, dayText, isoText, numberText, shortText, toMillis, unitText } from '@/ui/format'

/** The measured values that support the facts, with the limit and the exceedances marked. */
const props = defineProps<{ curve: Schemas['ReadCaseFactCurve'] }>()
const HEIGHT = 108
const [TOP, BOTTOM, LEFT] = [8, 20, 36]
const STEPS = [DAY / 24, DAY / 8, DAY / 4, DAY / 2, DAY, 2 * DAY, 5 * DAY, 10 * DAY]

const [from, to] = [toMillis(props.curve.from), toMillis(props.curve.to)]
const margin = Math.max((to - from) / 5, DAY / 2)
const isLong = to - from > 40 * DAY
const load = useLoad(() => get('/api/readings/series', {
  outlet: props.curve.outletId, codes: props.curve.factor, kind: isLong ? 'day' : 'hour', value: 'judged', from: isoText(from - margin),
    to: isoText(to + margin), points: 500,
}))
const box = ref<HTMLElement>()
const width = useWidth(box)
const factor = computed(() => load.data.value?.factors[0])
const points = computed(() => (factor.value?.points ?? []).map(one => [toMillis(one.at), one.value ?? null] as const))
const values = computed(() => points.value.flatMap(([, value]) => (value === null ? [] : [value])))

const geometry = computed(() => {
  const first = points.value[0]?.[0] ?? from
  const last = points.value[points.value.length - 1]?.[0] ?? to
  const top = Math.max(props.curve.limit * 1.3, ...values.value) * 1.05
  const x = (at: number) => LEFT + (width.value - LEFT) * (at - first) / Math.max(1, last - first)
  const y = (value: number) => TOP + (HEIGHT - TOP - BOTTOM) * (1 - value / top)
  let isPenDown = false
  const line = points.value.map(([at, value]) => {
    if (value === null) { isPenDown = false; return '' }
    const step = `${isPenDown ? 'L' : 'M'}${x(at).toFixed(1)} ${y(value).toFixed(1)}`
    isPenDown = true
    return step
  }).join('')
  // Marks begin at midnight of Beijing, 16:00 of UTC.
  const markStep = STEPS.find(step => (last - first) / step <= 6) ?? 30 * DAY
  const firstMark = Math.ceil((first - DAY * 2 / 3) / markStep) * markStep + DAY * 2 / 3
  const marks = Array.from({ length: 8 }, (_, at) => firstMark + at * markStep).filter(at => at <= last && x(at) > LEFT + 20 && x(at) < width.value - 20)
  const limit = y(props.curve.limit)
  const [left, right] = [x(first).toFixed(1), x(last).toFixed(1)]
  return {
    line, limit, floor: y(0), marks: marks.map(at => ({ x: x(at), word: markStep < DAY ? shortText(at).split(' ')[1] : dayText(at) })),
    scale: [0, props.curve.limit, top / 1.05].map(value => ({ y: y(value), word: numberText(value, value < 10 ? 2 : 0) })),
    // The area between the curve and the limit; the part below the limit is clipped.
    over: points.value.length > 1 ? `${line.replace(/M/g, 'L').replace('L', 'M')}L${right} ${limit}L${left} ${limit}Z` : '',
  }
})
const unit = computed(() => unitText(factor.value?.unit))
const ariaLabel = computed(() => [
  factor.value?.name ?? '', `限值 ${numberText(props.curve.limit)} ${unit.value}`, `最高 ${numberText(Math.max(...values.value))} ${unit.value}`,
].join('，'))
const clip = `over-${props.curve.outletId}`
</script>

<template>
  <div ref="box" class="curve">
    <template v-if="values.length && width">
      <p class="hint">{{ factor?.name }}{{ isLong ? '日均值' : '小时值' }}，{{ unit }}</p>
      <svg :width="width" :height="HEIGHT" role="img" :aria-label="ariaLabel">
        <clipPath :id="clip"><rect :x="LEFT" y="0" :width="width" :height="geometry.limit" /></clipPath>
        <g v-for="one in geometry.scale" :key="one.y">
          <line :x1="LEFT" :x2="width" :y1="one.y" :y2="one.y" class="grid" /><text :x="LEFT - 6" :y="one.y + 4" text-anchor="end">{{ one.word }}</text>
        </g>
        <path :d="geometry.over" class="over" :clip-path="`url(#${clip})`" />
        <path :d="geometry.line" class="value" />
        <line :x1="LEFT" :x2="width" :y1="geometry.limit" :y2="geometry.limit" class="limit" />
        <text :x="LEFT + 4" :y="geometry.limit - 4" class="limit-word">限值 {{ numberText(curve.limit) }}</text>
        <text v-for="one in geometry.marks" :key="one.x" :x="one.x" :y="HEIGHT - 4" text-anchor="middle">{{ one.word }}</text>
      </svg>
    </template>
    <p v-else-if="load.data.value" class="hint">当时的监测数据不在本系统中。</p>
  </div>
</template>

<style scoped>
.curve { min-height: 20px; min-width: 0; overflow: hidden; }
svg { display: block; }
text { fill: var(--ink-2); font-size: 12px; font-variant-numeric: tabular-nums; }
.grid { stroke: var(--line); }
.value { fill: none; stroke: var(--accent); stroke-width: 1.5; stroke-linejoin: round; }
.over { fill: #f3cfca; }
.limit { stroke: var(--overdue); stroke-dasharray: 5 3; }
.limit-word { fill: var(--overdue-text); font-weight: 600; paint-order: stroke; stroke: var(--surface); stroke-width: 3px; }
</style>
