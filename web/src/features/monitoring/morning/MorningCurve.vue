<script setup lang="ts">
import { computed, watch } from 'vue'
import { useLoad } from '@/ui/useLoad'
import { toMillis } from '@/ui/format'
import { curvesOf, drawnHits, type Matter } from './morning'

/** The small curve of a row, with the periods of the hits shaded. */
const props = defineProps<{ matter: Matter }>()
const [WIDTH, HEIGHT] = [90, 32]
const load = useLoad(() => curvesOf(props.matter))
watch(() => props.matter.hits.length, () => void load.reload())
const sparkline = computed(() => {
  const curves = load.data.value
  const values = curves?.own?.points.flatMap(point => point.value ?? []) ?? []
  if (!curves?.own || values.length === 0) return undefined
  const [low, high] = [Math.min(...values), Math.max(...values)]
  const points = curves.own.points
  const [from, to] = [toMillis(points[0]!.at), toMillis(points[points.length - 1]!.at) + 3_600_000]
  const x = (at: string) => Math.max(0, (toMillis(at) - from) / (to - from) * WIDTH)
  const y = (value: number) => (high === low ? HEIGHT / 2 : HEIGHT - 4 - (value - low) / (high - low) * (HEIGHT - 8))
  const joinsPrevious = (at: number) => at > 0 && points[at - 1]!.value !== null && toMillis(points[at]!.at) - toMillis(points[at - 1]!.at) <= 3_600_000
  return {
    path: points.map((point, at) =>
      (point.value === null ? '' : `${joinsPrevious(at) ? 'L' : 'M'}${x(point.at).toFixed(1)} ${y(point.value).toFixed(1)}`)).join(''),
    bands: drawnHits(props.matter).map(hit => ({ id: hit.id, x: x(hit.from), width: Math.max(2, x(hit.to) - x(hit.from)) })),
  }
})
</script>

<template>
  <svg :width="WIDTH" :height="HEIGHT" aria-hidden="true">
    <template v-if="sparkline">
      <rect v-for="band in sparkline.bands" :key="band.id" :x="band.x" :width="band.width" :height="HEIGHT" fill="#fbf0d4" />
      <path :d="sparkline.path" fill="none" stroke="#1f6f5c" />
    </template>
  </svg>
</template>
