<script setup lang="ts">
import { computed, inject } from 'vue'
import { sumIn, viewKey, type Tally } from './screen'
import TallyLink from './TallyLink.vue'

/** Counts alarms, orders, tasks and cases, each from all its origins. The stuck items are shown below each count. An unknown count has no bar. */
const props = defineProps<{ steps: readonly { word: string, reached?: Tally, stuck: readonly (readonly [Tally | undefined, tone: string])[] }[] }>()
const { division } = inject(viewKey)!

const count = (tally?: Tally) => (tally ? sumIn(tally.parts, division.value) : 0)
const barTops = computed(() => {
  const counts = props.steps.map(step => count(step.reached))
  return counts.map(one => 100 - (one && Math.max(2, 100 * one / Math.max(...counts))))
})
</script>

<template>
  <div class="steps">
    <div v-for="step in steps" :key="step.word">
      <p><TallyLink v-if="step.reached" class="big" :tally="step.reached" /><span v-else class="unknown quiet">未知</span> <i>{{ step.word }}</i></p>
      <p class="notes">
        <span v-for="[tally, tone] in step.stuck.filter(([one]) => count(one)).slice(0, 1)" :key="tone" :class="tone">
          累计<TallyLink :class="tone" :tally="tally!" says />
        </span>
      </p>
    </div>
  </div>
  <svg :viewBox="`0 0 ${steps.length * 100} 100`" preserveAspectRatio="none" aria-hidden="true">
    <rect v-for="(top, at) in barTops" :key="at" :x="at * 100" :y="top" width="60" :height="100 - top" />
  </svg>
</template>

<style scoped>
.steps { display: flex; white-space: nowrap; }
.steps > div { flex: 1; min-width: 0; }
i { display: inline-block; font-style: normal; line-height: 1.1; white-space: pre; }
.unknown { font-size: 34px; line-height: 78px; }
svg { flex: 1; width: 100%; min-height: 0; margin-top: 6px; border-bottom: 1px solid var(--line); }
rect { fill: var(--band); }
</style>
