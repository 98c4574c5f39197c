<script setup lang="ts">
import { computed } from 'vue'
import { numberText, shortText, toMillis } from '@/ui/words'

/** One measure of a program over its last hours; the line breaks where it was silent. */
const props = defineProps<{ name: string, unit: string, points: readonly { at: string, value: number }[], least: number }>()
const SILENT = 5 * 60_000
const top = computed(() => Math.max(props.least, ...props.points.map(point => point.value)))
const path = computed(() => {
  const times = props.points.map(point => toMillis(point.at))
  const span = times[times.length - 1]! - times[0]! || 1
  const moves = times.map((time, at) => (at && time - times[at - 1]! < SILENT ? 'L' : 'M'))
  return props.points.map(({ value }, at) => `${moves[at]}${100 * (times[at]! - times[0]!) / span} ${39 - 38 * value / top.value}`).join('')
})
const last = computed(() => props.points[props.points.length - 1]!)
</script>

<template>
  <figure>
    <figcaption>{{ name }} <b>{{ numberText(last.value, 1) }} {{ unit }}</b></figcaption>
    <div class="plot">
      <svg viewBox="0 0 100 40" preserveAspectRatio="none" aria-hidden="true"><path :d="path" /></svg>
      <span class="hint">{{ numberText(top, 0) }}</span>
    </div>
    <p class="hint ends"><span>{{ shortText(points[0]!.at) }}</span><span>{{ shortText(last.at) }}</span></p>
  </figure>
</template>

<style scoped>
figure { min-width: 0; margin: 0; }
figcaption, .ends { display: flex; justify-content: space-between; }
.plot { position: relative; border-bottom: 1px solid var(--paused); background: var(--page); }
.plot span { position: absolute; top: 0; left: var(--gap-1); font-size: 12px; }
svg { display: block; width: 100%; height: 84px; }
path { fill: none; stroke: var(--series-1); stroke-width: 1.5; vector-effect: non-scaling-stroke; }
</style>
