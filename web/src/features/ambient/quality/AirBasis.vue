<script setup lang="ts">
import type { Schemas } from '@/api/served'
import StateTag from '@/ui/StateTag.vue'
import { plainText } from '@/ui/format'

/** The stations that a figure is based on, and the hours and days excluded from the figure. */
defineProps<{ basis: Schemas['AirBasis'] }>()
</script>

<template>
  <span class="air-basis">
    <span>{{ plainText(basis.stations.join('、')) || '暂无' }}</span>
    <StateTag v-if="basis.waitingHours" :word="`${basis.waitingHours} 小时待核实`" tone="near" />
    <StateTag v-if="basis.dustDays" :word="`扣除沙尘 ${basis.dustDays} 天`" tone="plain" />
  </span>
</template>

<style scoped>
.air-basis { display: inline-flex; flex-wrap: wrap; align-items: center; gap: 2px var(--gap-2); }
</style>
