<script setup lang="ts">
import type { Schemas } from '@/api/served'
import FigureLink from '@/ui/FigureLink.vue'
import { plainText } from '@/ui/format'

/** Mean scores out of a hundred, the best first. */
defineProps<{ title: string, means: readonly Schemas['SumScoresMean'][], none: string }>()
</script>

<template>
  <section>
    <h2>{{ title }}</h2>
    <div class="bars">
      <p v-for="{ name, score, runs } in means" :key="runs.path">
        <span class="name one-line small-text" :title="name">{{ plainText(name) }}</span>
        <span class="track"><i :style="{ width: `${score}%` }" /></span>
        <b class="number">{{ score }}</b><span class="number hint"><FigureLink :figure="runs" /> 次</span>
      </p>
      <span v-if="!means.length" class="hint">{{ none }}</span>
    </div>
  </section>
</template>

<style scoped>
section { flex: 1 1 300px; min-width: 0; }
h2 { margin-bottom: var(--gap-1); font-size: 14px; }
.bars { max-height: 150px; overflow-y: auto; }
p { display: grid; grid-template-columns: minmax(0, 1.2fr) minmax(0, 1fr) 2.4em 3.2em; align-items: center; gap: var(--gap-2); padding: 2px 0; }
.track { background: var(--line); }
.track i { display: block; height: 12px; background: var(--series-1); }
</style>
