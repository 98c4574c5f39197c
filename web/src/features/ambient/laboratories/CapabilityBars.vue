<script setup lang="ts">
import type { Schemas } from '@/api/served'
import StateTag from '@/ui/StateTag.vue'
import { numberText } from '@/ui/format'

type Check = Schemas['CapabilityCheck']

/** A station's capabilities compared with the requirements. */
defineProps<{ checks: readonly Check[] }>()
const isShort = (check: Check) => (check.has ?? 0) < check.needs
const verdict = (check: Check) => (check.has === null
  ? { word: '未填' }
  : isShort(check) ? { word: `缺${numberText(check.needs - check.has)}${check.unit}`, tone: 'near' as const } : { word: '达标', tone: 'good' as const })
</script>

<template>
  <div class="checks">
    <div v-for="check in checks" :key="check.name">
      <p class="head"><span>{{ check.name }}</span><StateTag v-bind="verdict(check)" /></p>
      <p><b>{{ check.has === null ? '未知' : numberText(check.has) }}</b> <span class="hint">/ {{ numberText(check.needs) }} {{ check.unit }}</span></p>
      <span class="bar" aria-hidden="true">
        <i :class="{ short: isShort(check) }" :style="{ width: `${Math.min(100, 100 * (check.has ?? 0) / check.needs)}%` }" />
      </span>
      <p v-if="check.lacks.length" class="hint">缺：{{ check.lacks.join('、') }}</p>
    </div>
  </div>
</template>

<style scoped>
.checks { display: grid; grid-template-columns: repeat(auto-fit, minmax(170px, 1fr)); gap: var(--gap-3) var(--gap-6); }
.head { display: flex; justify-content: space-between; color: var(--ink-2); }
b { font-size: var(--text-title); font-variant-numeric: tabular-nums; }
.bar { display: block; height: 8px; margin: var(--gap-1) 0; background: var(--line); }
i { display: block; height: 100%; background: var(--in-time); } i.short { background: var(--near); }
</style>
