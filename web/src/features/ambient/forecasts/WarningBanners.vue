<script setup lang="ts">
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import { shortText } from '@/ui/format'

/** Heavy pollution warnings as shown to the public. */
defineProps<{ warnings: readonly Schemas['PublicForecastWarning'][] }>()
</script>

<template>
  <section v-for="(warning, at) in warnings" :key="at" class="warning" :class="warning.level" role="status">
    <h2>{{ warning.areaName }}重污染天气{{ words.ControlLevel[warning.level].word }}预警</h2>
    <p>{{ shortText(warning.fromAt) }} 起，预计 {{ shortText(warning.untilAt) }} 解除。</p>
    <p>{{ warning.advice }}</p>
  </section>
</template>

<style scoped>
.warning { margin-bottom: var(--gap-4); padding: var(--gap-4); border-left: 8px solid; border-radius: var(--radius); } h2 { font-size: 20px; }
.yellow { border-color: var(--alarm-yellow); background: #fdf6e3; }
.orange { border-color: var(--alarm-orange); background: #fcf1e6; }
.red { border-color: var(--alarm-red); background: #fbeeec; }
</style>
