<script setup lang="ts">
import { computed } from 'vue'
import { shortName } from '@/features/monitoring/latest/latest'
import { plainText } from '@/ui/format'
import { barOf, type Hours } from './hours'

/** The visits that one pair made on a day, each drawn at the times given in its record. */
const props = defineProps<{ made: readonly Hours[], day: string, ticks: readonly number[] }>()
const bars = computed(() => props.made.map(one => ({ ...barOf(one, props.day, props.ticks), id: one.task.id, target: plainText(one.task.target) })))
</script>

<template>
  <div class="hours" :style="{ backgroundSize: `${100 / (ticks.length - 1)}% 100%` }">
    <RouterLink v-for="bar in bars" :key="bar.id" :to="`/tasks/${bar.id}`" :title="bar.target">
      <span class="words"><span :style="{ width: `${bar.from}%` }" />{{ shortName(bar.target).slice(-4) }} {{ bar.text }}</span>
      <span class="bar" :style="{ marginLeft: `min(${bar.from}%, 100% - 6px)`, width: `${bar.to - bar.from}%` }" />
    </RouterLink>
  </div>
</template>

<style scoped>
.hours { border-right: 1px solid var(--line); background-image: linear-gradient(to right, var(--line) 1px, transparent 1px); }
a { display: block; padding-bottom: 3px; color: var(--ink); font-size: 12px; line-height: 18px; }
.words { display: flex; white-space: nowrap; }
.bar { display: block; min-width: 6px; height: 6px; border-radius: 3px; background: var(--accent); }
</style>
