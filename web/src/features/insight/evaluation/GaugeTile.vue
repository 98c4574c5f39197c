<script setup lang="ts">
import type { Schemas } from '@/api/served'
import { changeOf, valueText } from './figures'

defineProps<{ gauge: Schemas['Gauge'] }>()
</script>

<template>
  <article class="card" :aria-label="gauge.head.title" :title="gauge.head.definition">
    <p class="name">{{ gauge.head.title }}<small v-if="gauge.partial && gauge.now.value !== null" :title="gauge.known ?? ''">数据不全</small></p>
    <p class="value">
      <RouterLink v-if="gauge.now.rows > 0" :to="gauge.now.path">{{ valueText(gauge.now.value, gauge.head.unit) }}</RouterLink>
      <template v-else>{{ valueText(gauge.now.value, gauge.head.unit) }}</template>
    </p>
    <p class="change" :class="changeOf(gauge).tone">{{ changeOf(gauge).text }}</p>
  </article>
</template>

<style scoped>
.card { padding: var(--gap-3) var(--gap-4); }
.name, .change { color: var(--ink-2); font-size: 13px; }
.name { display: flex; flex-wrap: wrap; align-items: baseline; justify-content: space-between; } small { font-size: 12px; }
.value { color: var(--ink-3); font-size: 24px; font-weight: 600; } .value a { text-decoration: none; }
</style>
