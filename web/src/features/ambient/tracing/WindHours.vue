<script setup lang="ts">
import type { Schemas } from '@/api/served'
import { compass } from '@/features/registry/map/wind'
import { minuteText, numberText } from '@/ui/format'

/** The wind hour by hour; each arrow points downwind. Hours that the tracing did not consider are pale. */
defineProps<{ hours: readonly Schemas['TraceWind'][] }>()
const describeWind = ({ calm, from }: Schemas['TraceWind']) => (calm ? '静风' : from === null ? '无风向' : `${compass[Math.round(from / 45) % 8]}风`)
</script>

<template>
  <ol class="wind" aria-label="逐小时的风">
    <li v-for="hour in hours" :key="hour.at" :class="{ weighed: hour.weighed }">
      <svg viewBox="-12 -12 24 24" width="28" height="28" aria-hidden="true">
        <path v-if="hour.from !== null" d="M0 10 L6 -8 L0 -4 L-6 -8 Z" :transform="`rotate(${hour.from})`" />
        <circle v-else r="6" :stroke-dasharray="hour.calm ? undefined : '2 2'" />
      </svg>
      <div>
        <b>{{ minuteText(hour.at).slice(11) }} {{ describeWind(hour) }}</b>
        <span>{{ hour.speed === null ? '无风速' : `${numberText(hour.speed, 1)} 米/秒` }}</span>
      </div>
    </li>
  </ol>
</template>

<style scoped>
.wind { display: flex; flex-wrap: wrap; gap: var(--gap-1); margin: 0; padding: 0; list-style: none; }
li { display: flex; align-items: center; gap: 6px; padding: 4px 12px 4px 6px; border-radius: var(--radius); color: var(--ink-3); font-size: 12px; }
li.weighed { background: #edf3fa; color: #265c94; }
b, span { display: block; }
path { fill: currentcolor; }
circle { fill: none; stroke: currentcolor; stroke-width: 2; }
</style>
