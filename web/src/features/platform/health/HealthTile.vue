<script setup lang="ts">
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import StateTag from '@/ui/StateTag.vue'

defineProps<{ part: Schemas['HealthPart'] }>()
</script>

<template>
  <article class="tile" :class="part.state">
    <h3>
      <RouterLink v-if="part.path" :to="part.path">{{ part.name }} ›</RouterLink><span v-else>{{ part.name }}</span>
      <StateTag v-bind="words.HealthLevel[part.state]" />
    </h3>
    <p class="figure">{{ part.figure }}</p>
    <div v-if="part.percent !== null" class="bar" aria-hidden="true"><i :style="{ width: `${part.percent}%` }" /></div>
    <p class="hint">{{ part.detail }}</p>
  </article>
</template>

<style scoped>
.tile { min-width: 0; padding: var(--gap-3); border: 1px solid var(--line); border-top: 3px solid var(--tone); border-radius: var(--radius); }
.sound { --tone: var(--in-time); } .doubtful { --tone: var(--near); } .faulty { --tone: var(--overdue); }
h3 { display: flex; justify-content: space-between; align-items: center; gap: var(--gap-2); } h3 .state-tag { font-weight: 400; }
.figure { margin: var(--gap-1) 0; font-size: 22px; font-weight: 600; font-variant-numeric: tabular-nums; }
.bar { height: 10px; margin-bottom: var(--gap-1); background: var(--line); } i { display: block; height: 100%; background: var(--tone); }
.hint { overflow-wrap: anywhere; }
</style>
