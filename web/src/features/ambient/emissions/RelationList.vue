<script setup lang="ts">
import type { Answer } from '@/api/served'
import { figure } from '../quality/quality'

/** Each coefficient with its interval on a scale from −1 to 1. An interval that includes zero is inconclusive. */
defineProps<{ relations: Answer<'/api/emissions'>['byDay'], unit: string }>()
const toPosition = (value: number | null) => `${50 + 50 * (value ?? 0)}%`
</script>

<template>
  <div v-for="one in relations" :key="one.name" class="relation">
    <p><b>{{ one.name }}</b><span class="hint">{{ one.points }} {{ unit }}</span></p>
    <p v-if="one.coefficient !== null" class="scale" aria-hidden="true">
      <i :style="{ left: toPosition(one.low), right: toPosition(-(one.high ?? 0)) }" /><em :style="{ left: toPosition(one.coefficient) }" />
    </p>
    <p class="hint">
      {{ one.say }}<span v-if="one.coefficient !== null">{{ figure(one.coefficient, 2) }}（{{ figure(one.low, 2) }} 至 {{ figure(one.high, 2) }}）</span>
    </p>
  </div>
</template>

<style scoped>
.relation { padding: 5px 0; border-bottom: 1px solid var(--line); }
p { display: flex; flex-wrap: wrap; justify-content: space-between; gap: 0 var(--gap-2); }
.scale { position: relative; height: 10px; margin: 2px 0; background: var(--page); }
.scale::after { content: ''; position: absolute; top: -2px; bottom: -2px; left: 50%; border-left: 1px solid var(--ink-2); }
i { position: absolute; top: 3px; height: 4px; background: #8fb7ae; }
em { position: absolute; width: 10px; height: 10px; margin-left: -5px; border-radius: 5px; background: var(--accent); }
</style>
