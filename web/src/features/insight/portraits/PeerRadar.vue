<script setup lang="ts">
import { computed } from 'vue'

/** A radar chart of percentiles among peers, one per spoke; the dashed ring is the median. With `titles` the chart is large and labelled. */
const props = defineProps<{ percentiles: (number | null)[], titles?: string[], beside?: (number | null)[] }>()

const spokes = computed(() => props.percentiles.map((_, at) => at))
// Percentile 0 is offset from the centre, so that a shape of low values is still visible.
function pointAt(at: number, percentile: number) {
  const [angle, radius] = [2 * Math.PI * at / spokes.value.length, 18 + percentile * 0.82]
  return { x: radius * Math.sin(angle), y: -radius * Math.cos(angle) }
}
const knownPoints = (values: (number | null)[]) => values.flatMap((value, at) => (value === null ? [] : [pointAt(at, value)]))
const polygonOf = (values: (number | null)[]) => knownPoints(values).map(({ x, y }) => `${x},${y}`).join(' ')
const ring = (percentile: number) => polygonOf(spokes.value.map(() => percentile))
const anchor = (x: number) => (Math.abs(x) < 1 ? 'middle' : x > 0 ? 'start' : 'end')
</script>

<template>
  <svg :viewBox="titles ? '-205 -128 410 256' : '-104 -104 208 208'" role="img" aria-label="各方面在同类中的百分位">
    <polygon :points="ring(100)" class="ground" />
    <template v-if="titles">
      <polygon v-for="percentile in [0, 25, 75]" :key="percentile" :points="ring(percentile)" class="ring" />
      <g v-for="at in spokes" :key="at">
        <line :x1="pointAt(at, 0).x" :y1="pointAt(at, 0).y" :x2="pointAt(at, 100).x" :y2="pointAt(at, 100).y" class="ring" />
        <text :x="pointAt(at, 116).x" :y="pointAt(at, 116).y + 4" :text-anchor="anchor(pointAt(at, 116).x)" :class="{ unknown: percentiles[at] === null }">
          {{ titles[at] }}{{ percentiles[at] === null ? '*' : '' }}
        </text>
      </g>
    </template>
    <polygon :points="ring(50)" class="middle" />
    <polygon v-if="beside" :points="polygonOf(beside)" class="own faint" />
    <polygon :points="polygonOf(percentiles)" :class="beside ? 'other' : 'own'" />
    <circle v-for="(point, at) in titles ? knownPoints(percentiles) : []" :key="at" :cx="point.x" :cy="point.y" r="3" />
  </svg>
</template>

<style scoped>
svg { display: block; width: 100%; }
polygon, line { vector-effect: non-scaling-stroke; stroke-linejoin: round; }
.ground { fill: var(--page); stroke: #cfd7d3; } .ring { fill: none; stroke: var(--line); } .middle { fill: none; stroke: var(--paused); stroke-dasharray: 3 3; }
.own { fill: var(--accent); fill-opacity: 0.2; stroke: var(--accent); stroke-width: 2; } .faint { stroke: none; fill-opacity: 0.3; }
.other { fill: none; stroke: var(--series-3); stroke-width: 2; }
circle { fill: var(--accent); stroke: var(--surface); }
text { fill: var(--ink); font-size: 12px; } .unknown { fill: var(--ink-3); }
</style>
