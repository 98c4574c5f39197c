<script setup lang="ts">
import { computed } from 'vue'
import type { Schemas } from '@/api/served'
import { valueText } from '../evaluation/figures'

/** Plots one value among the values of its peers, on a scale that spans those values. */
const props = defineProps<{ side: Schemas['ReadPortraitSide'] }>()
const allValues = computed(() => [...props.side.spread, props.side.before].filter(value => value !== null))
const [minValue, maxValue] = [computed(() => Math.min(...allValues.value)), computed(() => Math.max(...allValues.value))]
const positionOf = (value: number) =>
  ({ left: `${maxValue.value > minValue.value ? (value - minValue.value) / (maxValue.value - minValue.value) * 100 : 50}%` })
</script>

<template>
  <span v-if="side.spread.length" class="strip">
    <span class="end number">{{ valueText(minValue, side.measure.unit) }}</span>
    <span class="scale" aria-hidden="true">
      <i v-for="(value, place) in side.spread" :key="place" class="peer" :style="positionOf(value)" />
      <i v-if="side.rank" class="median" :style="positionOf(side.rank.median)" />
      <i v-if="side.before !== null" class="before" :style="positionOf(side.before)" />
      <i v-if="side.value !== null" class="own" :style="positionOf(side.value)" />
    </span>
    <span class="end">{{ valueText(maxValue, side.measure.unit) }}</span>
  </span>
  <span v-else class="strip end none">同类均无数据</span>
</template>

<style scoped>
.strip { display: flex; align-items: center; gap: var(--gap-3); }
.end { width: 58px; color: var(--ink-3); font-size: 12px; white-space: nowrap; } .none { width: auto; padding-left: 70px; }
.scale { position: relative; flex: 1; height: 22px; background: linear-gradient(var(--line), var(--line)) center / 100% 2px no-repeat; }
i { position: absolute; top: 50%; border-radius: 50%; transform: translate(-50%, -50%); }
.peer { width: 8px; height: 8px; background: var(--paused); opacity: 0.45; }
.median { width: 2px; height: 20px; border-radius: 0; background: var(--ink-2); }
.before { width: 12px; height: 12px; border: 2px solid var(--series-3); background: var(--surface); }
.own { width: 16px; height: 16px; border: 2px solid var(--surface); background: var(--accent); }
</style>
