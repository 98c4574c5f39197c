<script setup lang="ts">
import { computed } from 'vue'
import { metresText, type Fence } from '@/features/matters/tracks/outing'
import type { Point } from '../link/place'

/** Draws track lines, the fence and a last position without a map, north up. */
const props = defineProps<{ lines: readonly (readonly Point[])[], fence?: Fence | null, places?: readonly Point[] }>()
const [width, height, margin] = [324, 200, 22]

const drawing = computed(() => {
  const allPoints = [...props.lines.flat(), ...props.places ?? []]
  const origin = props.fence ?? allPoints[0]
  if (!origin) return undefined
  const toMetres = ({ longitude, latitude }: Point) =>
    [(longitude - origin.longitude) * 111_195 * Math.cos(origin.latitude * Math.PI / 180), (origin.latitude - latitude) * 111_195] as const
  const reach = props.fence?.metres ?? 50
  const spots = [...allPoints.map(toMetres), [-reach, -reach], [reach, reach]]
  const [xRange, yRange] = [0, 1].map(axis => spots.map(spot => spot[axis]!).sort((a, b) => a - b))
    .map(sorted => [sorted[0]!, sorted[sorted.length - 1]!] as const)
  const scale = Math.min((width - 2 * margin) / (xRange![1] - xRange![0]), (height - 2 * margin) / (yRange![1] - yRange![0]))
  const at = (point: Point) => {
    const [x, y] = toMetres(point)
    return { cx: width / 2 + (x - (xRange![0] + xRange![1]) / 2) * scale, cy: height / 2 + (y - (yRange![0] + yRange![1]) / 2) * scale }
  }
  const power = 10 ** Math.floor(Math.log10(90 / scale))
  const bar = power * [5, 2, 1].find(step => step * power <= 90 / scale)!
  return {
    fence: props.fence && { ...at(props.fence), r: Math.max(4, reach * scale) },
    lines: props.lines.map(line => line.map(at).map(({ cx, cy }) => `${cx.toFixed(1)},${cy.toFixed(1)}`).join(' ')),
    ends: props.lines.flatMap(line => [line[0]!, line[line.length - 1]!]).map(at),
    places: (props.places ?? []).map(at),
    bar: { length: bar * scale, word: metresText(bar) },
  }
})
</script>

<template>
  <svg v-if="drawing" :viewBox="`0 0 ${width} ${height}`" role="img" aria-label="轨迹示意图，上为北，圆圈为厂区围栏">
    <circle v-if="drawing.fence" v-bind="drawing.fence" class="fence" />
    <polyline v-for="(line, at) in drawing.lines" :key="at" :points="line" />
    <circle v-for="(end, at) in drawing.ends" :key="at" v-bind="end" r="3.5" class="end" />
    <circle v-for="(place, at) in drawing.places" :key="at" v-bind="place" r="7" class="place" />
    <path :d="`M8 ${height - 12}v5h${drawing.bar.length}v-5`" />
    <text x="10" :y="height - 14">{{ drawing.bar.word }}</text>
    <text :x="width - 8" y="20" text-anchor="end">北 ↑</text>
  </svg>
</template>

<style scoped>
svg { width: 100%; border-radius: 8px; background: var(--page); }
.fence { fill: var(--accent-soft); stroke: var(--accent); stroke-dasharray: 5 4; stroke-width: 1.5; }
polyline { fill: none; stroke: var(--ink); stroke-width: 2.5; stroke-linejoin: round; }
.end { fill: var(--surface); stroke: var(--ink); stroke-width: 2; }
.place { fill: #2f6fb7; stroke: #fff; stroke-width: 2; }
path { fill: none; stroke: var(--ink-2); }
text { fill: var(--ink-2); font-size: 16px; }
</style>
