<script setup lang="ts">
import { computed, useId } from 'vue'

/** A small curve with its limit, red above the limit and hatched where the latest values are missing. Plain SVG, so that hundreds fit on a page. */
const props = withDefaults(defineProps<{
  /** The oldest first, one for each period; null where none counts. */
  values: readonly (number | null)[]
  limit?: number | null
  lower?: number | null
  width?: number
  height?: number
}>(), { limit: null, lower: null, width: 148, height: 22 })

const id = useId()
const knownValues = computed(() => props.values.filter((value): value is number => value !== null))
const range = computed(() => {
  const most = Math.max(props.limit ?? 0, ...knownValues.value)
  return props.lower === null ? { low: 0, high: most * 1.06 || 1 } : { low: Math.min(props.lower, ...knownValues.value) - 0.5, high: most + 0.5 }
})
const x = (at: number) => 2 + at / Math.max(1, props.values.length - 1) * (props.width - 7)
const y = (value: number) => props.height - 2 - (value - range.value.low) / (range.value.high - range.value.low) * (props.height - 4)
const path = computed(() => props.values.map((value, at) => (value === null
  ? ''
  : `${at === 0 || props.values[at - 1] === null ? 'M' : 'L'}${x(at).toFixed(1)} ${y(value).toFixed(1)}`)).join(''))
const lastIndex = computed(() => props.values.reduce<number>((found, value, at) => (value === null ? found : at), -1))
const isOverLimit = computed(() => {
  const value = props.values[lastIndex.value] ?? null
  return value !== null && ((props.limit !== null && value > props.limit) || (props.lower !== null && value < props.lower))
})
</script>

<template>
  <svg class="spark" :width="width" :height="height" :viewBox="`0 0 ${width} ${height}`" aria-hidden="true">
    <defs>
      <clipPath v-if="limit !== null" :id="`${id}a`"><rect x="0" :y="0" :width="width" :height="Math.max(0, y(limit))" /></clipPath>
      <pattern v-if="lastIndex < values.length - 1" :id="`${id}h`" width="5" height="5" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
        <line x1="0" y1="0" x2="0" y2="5" class="hatch" />
      </pattern>
    </defs>
    <rect v-if="lastIndex < values.length - 1" :x="lastIndex < 0 ? 2 : x(lastIndex) + 5" y="2"
      :width="Math.max(0, width - 5 - (lastIndex < 0 ? 0 : x(lastIndex) + 2))"
      :height="height - 4"
      :fill="`url(#${id}h)`" />
    <line v-if="limit !== null" x1="1" :x2="width - 3" :y1="y(limit)" :y2="y(limit)" class="limit" />
    <line v-if="lower !== null" x1="1" :x2="width - 3" :y1="y(lower)" :y2="y(lower)" class="limit" />
    <path :d="path" class="line" />
    <path v-if="limit !== null" :d="path" class="line above" :clip-path="`url(#${id}a)`" />
    <circle v-if="lastIndex >= 0" :cx="x(lastIndex)" :cy="y(values[lastIndex]!)" r="2.4" :class="isOverLimit ? 'bad' : 'dot'" />
  </svg>
</template>

<style scoped>
.spark { display: block; overflow: visible; }
.limit { stroke: #d98a80; stroke-width: 1; stroke-dasharray: 3 2; }
.line { fill: none; stroke: var(--series-1); stroke-width: 1.4; stroke-linejoin: round; }
.above { stroke: var(--overdue); stroke-width: 1.8; }
.hatch { stroke: #c3cac6; stroke-width: 1.2; }
.dot { fill: var(--series-1); }
.bad { fill: var(--overdue); }
</style>
