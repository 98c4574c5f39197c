<script setup lang="ts">
import type { Schemas } from '@/api/served'
import FigureLink from '@/ui/FigureLink.vue'

/** Compares the number of people in each grade with its goal, and counts the experts in each field. */
defineProps<{ ladder: Schemas['ListExpertsLadder'] }>()
</script>

<template>
  <section class="ladder" aria-label="人才梯队">
    <div :class="{ plain: !ladder.hasGoals }">
      <p v-for="{ code, goal, people } in ladder.grades" :key="code" class="rung">
        <span>{{ people.title }}</span>
        <span class="track"><i v-if="ladder.hasGoals" :style="{ width: `${Math.min(100, 100 * (people.value ?? 0) / goal)}%` }" /></span>
        <span class="number"><b><FigureLink :figure="people" /></b> {{ ladder.hasGoals ? `/ ${goal} 人` : '人' }}</span>
      </p>
      <p v-if="ladder.hasGoals" class="hint">目标取自《{{ ladder.source }}》</p>
    </div>
    <ul>
      <li v-for="field in ladder.fields" :key="field.title" :class="{ none: !field.value }">{{ field.title }} <b><FigureLink :figure="field" /></b></li>
    </ul>
  </section>
</template>

<style scoped>
.ladder { display: flex; flex: none; flex-wrap: wrap; gap: var(--gap-3) var(--gap-6); padding: var(--gap-3) var(--gap-4); }
.ladder > * { flex: 1 1 380px; min-width: 0; } .ladder > .plain { flex: 0 1 13em; }
.rung { display: grid; grid-template-columns: 4.5em minmax(0, 1fr) 6.5em; align-items: center; gap: var(--gap-3); margin: 0 0 var(--gap-1); }
.track { border-radius: 6px; background: var(--line); overflow: hidden; }
.track i { display: block; height: 12px; background: var(--series-1); }
ul { display: grid; grid-template-columns: repeat(auto-fill, minmax(9.5em, 1fr)); gap: var(--gap-1); margin: 0; padding: 0; font-size: 13px; list-style: none; }
li { display: flex; align-items: center; justify-content: space-between; padding: 2px var(--gap-2); background: var(--accent-soft); }
.none { background: var(--page); color: var(--ink-2); }
</style>
