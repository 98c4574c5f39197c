<script setup lang="ts">
import { computed } from 'vue'

/** Stacked bars for the four quarters: completed visits and visits only dispatched, with a line for the planned number. */
const props = defineProps<{ quarters: readonly { name: string, planned: number, sent: number, done: number }[] }>()
const maxCount = computed(() => Math.max(1, ...props.quarters.flatMap(one => [one.planned, one.sent + one.done])))
const toPercent = (count: number) => `${count / maxCount.value * 100}%`
</script>

<template>
  <div class="plan-chart">
    <p class="hint keys gap-below"><i class="done" />已检查 <i class="sent" />已派发，尚未检查 <i class="line" />计划</p>
    <div v-for="one in quarters" :key="one.name" class="quarter">
      <span>{{ one.name }}</span>
      <div class="bar" aria-hidden="true">
        <i class="done" :style="{ width: toPercent(one.done) }" /><i class="sent" :style="{ width: toPercent(one.sent) }" />
        <i class="line" :style="{ left: toPercent(one.planned) }" />
      </div>
      <span>已检查 <b>{{ one.done }}</b> / 计划 {{ one.planned }}<span v-if="one.sent" class="hint">，待查 {{ one.sent }}</span></span>
    </div>
  </div>
</template>

<style scoped>
.keys i { display: inline-block; width: 10px; height: 10px; margin: 0 4px 0 var(--gap-3); } .keys i:first-child { margin-left: 0; }
.keys i.line { width: 0; }
.quarter { display: grid; grid-template-columns: 48px minmax(0, 1fr) 220px; align-items: center; gap: var(--gap-3); padding: 5px 0; }
.bar { position: relative; display: flex; height: 20px; background: var(--page); }
.done { background: var(--accent); } .sent { background: #a9c7ea; } .line { border-left: 2px solid var(--ink); }
.bar .line { position: absolute; top: -3px; bottom: -3px; }
</style>
