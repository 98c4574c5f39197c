<script setup lang="ts">
import { computed } from 'vue'

/** Sparkline of today's hourly values, drawn over the band of usual values. */
const props = defineProps<{ line: readonly number[], low: readonly number[], high: readonly number[], bad: boolean, rate: boolean }>()
const [width, height] = [196, 46]
const allValues = computed(() => [...props.line, ...props.low, ...props.high])
const range = computed(() => {
  const maxValue = Math.max(...allValues.value, props.rate ? 0 : 1)
  const least = props.rate ? Math.min(...allValues.value) - 0.5 : 0
  return { least, size: Math.max(maxValue - least, props.rate ? 2 : 1) }
})
const x = (at: number) => 2 + at / 24 * (width - 4)
const y = (value: number) => height - 4 - (value - range.value.least) / range.value.size * (height - 8)
const pointOf = (value: number, at: number) => `${x(at).toFixed(1)},${y(value).toFixed(1)}`
// A count starts the day at zero; a rate has no such starting point.
const pointsOf = (values: readonly number[]) => [...props.rate ? [] : [pointOf(0, 0)], ...values.map((value, at) => pointOf(value, at + 1))]
const band = computed(() => (props.low.length ? [...pointsOf(props.high), ...pointsOf(props.low).reverse()].join(' ') : ''))
const line = computed(() => pointsOf(props.line))
const lastPoint = computed(() => line.value[line.value.length - 1]?.split(','))
</script>

<template>
  <svg :viewBox="`0 0 ${width} ${height}`" preserveAspectRatio="none" aria-hidden="true">
    <polygon v-if="band" :points="band" />
    <polyline :points="line.join(' ')" :class="{ bad }" />
    <circle v-if="lastPoint" :cx="lastPoint[0]" :cy="lastPoint[1]" r="3.6" :class="{ bad }" />
  </svg>
</template>

<style scoped>
svg { width: 100%; height: 46px; overflow: visible; }
/* The stroke shows a band without width: a usual number that was always the same. */
polygon { fill: #e3e8e5; stroke: #e3e8e5; stroke-width: 3; stroke-linejoin: round; vector-effect: non-scaling-stroke; }
polyline { fill: none; stroke: var(--series-1); stroke-width: 2; stroke-linejoin: round; vector-effect: non-scaling-stroke; }
polyline.bad { stroke: var(--overdue); }
circle { fill: var(--series-1); } circle.bad { fill: var(--overdue); }
</style>
