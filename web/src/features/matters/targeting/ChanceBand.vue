<script setup lang="ts">
import type { Schemas } from '@/api/served'

/** A percentage with its interval, on a scale from 0 to 100. `bar` is the value to compare it with, and `to` links to the underlying rows. */
defineProps<{ chance: Schemas['FindChance'], bar?: number, to?: string, tone?: string }>()
</script>

<template>
  <span class="chance" :class="tone">
    <RouterLink v-if="to" :to="to" class="value">{{ Math.round(chance.value) }}%</RouterLink>
    <b v-else class="value">{{ Math.round(chance.value) }}%</b>
    <span class="scale" aria-hidden="true">
      <i class="band" :style="{ left: `${chance.low}%`, width: `${chance.high - chance.low}%` }" />
      <i v-if="bar !== undefined" class="bar" :style="{ left: `${bar}%` }" />
      <i class="point" :style="{ left: `${chance.value}%` }" />
    </span>
    <span class="ends">{{ Math.round(chance.low) }}～{{ Math.round(chance.high) }}%</span>
  </span>
</template>

<style scoped>
.chance { --colour: var(--accent); display: flex; align-items: center; gap: 10px; font-variant-numeric: tabular-nums; white-space: nowrap; }
.bad { --colour: var(--overdue); } .blue { --colour: var(--series-2); } .plain { --colour: var(--paused); }
.value { width: 2.9em; font-weight: 600; text-align: right; }
.scale { position: relative; flex: 1; min-width: 60px; height: 16px; background: linear-gradient(var(--line), var(--line)) center / 100% 2px no-repeat; }
i { position: absolute; }
.band { top: 3px; height: 10px; border-radius: 5px; background: var(--colour); opacity: 0.28; }
.point { top: 3px; width: 10px; height: 10px; margin-left: -5px; border-radius: 50%; background: var(--colour); }
.bar { top: -2px; height: 20px; border-left: 1px dashed var(--ink-2); }
.ends { width: 64px; color: var(--ink-3); font-size: 12px; }
</style>
