<script setup lang="ts">
import { computed } from 'vue'

/** Plots hourly values with their limit. The line breaks at a missing hour. */
const props = defineProps<{ values: readonly (number | null)[], limit?: number | null, lower?: number | null, width: number, height: number }>()

const bounds = computed(() => [props.limit, props.lower].filter((one): one is number => typeof one === 'number'))
const right = computed(() => props.width - (bounds.value.length ? 72 : 8))
const y = computed(() => {
  const known = [...props.values.filter((one): one is number => one !== null), ...bounds.value]
  const [low, high] = [Math.min(...known), Math.max(...known)]
  return (value: number) => (high === low ? props.height / 2 : 14 + (high - value) / (high - low) * (props.height - 28))
})
const points = computed(() => props.values.map((value, at) =>
  (value === null ? undefined : { x: 2 + at / Math.max(1, props.values.length - 1) * (right.value - 2), y: y.value(value) })))
const path = computed(() => points.value.map((at, hour) => (at ? `${points.value[hour - 1] ? 'L' : 'M'}${at.x.toFixed(1)} ${at.y.toFixed(1)}h0` : '')).join(''))
const last = computed(() => points.value.filter(Boolean).pop())
</script>

<template>
  <svg :width="width" :height="height" aria-hidden="true">
    <g v-for="bound in bounds" :key="bound" class="over">
      <path :d="`M0 ${y(bound)}H${right}`" class="bound" /><text :x="right + 12" :y="y(bound)">{{ bound }}</text>
    </g>
    <path :d="path" class="line" />
    <circle v-if="last" :cx="last.x" :cy="last.y" r="6" />
  </svg>
</template>

<style scoped>
svg { display: block; flex: none; overflow: visible; }
.bound { stroke: currentcolor; stroke-width: 2; stroke-dasharray: 8 6; }
text { fill: currentcolor; dominant-baseline: central; }
.line { fill: none; stroke: var(--ink-2); stroke-width: 3; stroke-linecap: round; stroke-linejoin: round; }
circle { fill: var(--ink); }
</style>
