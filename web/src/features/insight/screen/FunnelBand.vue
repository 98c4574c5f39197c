<script setup lang="ts">
import { computed, inject } from 'vue'
import { sumIn, viewKey, type Tally } from './screen'
import TallyLink from './TallyLink.vue'

/** From alarm to case. The heights are true to the counts; below each count stands what is stuck. A step that is not known has no height. */
const props = defineProps<{ steps: readonly { word: string, reached?: Tally, stuck: readonly (readonly [Tally | undefined, tone: string])[] }[] }>()
const { division } = inject(viewKey)!

const count = (tally?: Tally) => (tally ? sumIn(tally.parts, division.value) : 0)
const tops = computed(() => {
  const counts = props.steps.map(step => count(step.reached))
  return counts.map(one => 100 - (one && Math.max(2, 100 * one / Math.max(...counts))))
})
const between = computed(() => tops.value.slice(1).map((to, at) => {
  const [x, from] = [at * 100 + 50, tops.value[at]]
  return `M${x} ${from}C${x + 25} ${from} ${x + 25} ${to} ${x + 50} ${to}V100H${x}Z`
}).join(''))
</script>

<template>
  <div class="steps">
    <div v-for="step in steps" :key="step.word">
      <p><TallyLink v-if="step.reached" class="big" :tally="step.reached" /><span v-else class="unknown quiet">未知</span> {{ step.word }}</p>
      <p class="notes">
        <span v-for="[tally, tone] in step.stuck.filter(([one]) => count(one)).slice(0, 1)" :key="tone" :class="tone">
          累计<TallyLink :class="tone" :tally="tally!" says />
        </span>
      </p>
    </div>
  </div>
  <svg :viewBox="`0 0 ${steps.length * 100} 100`" preserveAspectRatio="none" aria-hidden="true">
    <path :d="between" class="between" />
    <rect v-for="(top, at) in tops" :key="at" :x="at * 100" :y="top" :width="at === tops.length - 1 ? 100 : 50" :height="100 - top" />
  </svg>
</template>

<style scoped>
.steps { display: flex; white-space: nowrap; }
.steps > div { flex: 1; min-width: 0; }
.unknown { font-size: 34px; line-height: 78px; }
svg { flex: 1; width: 100%; min-height: 0; margin-top: 6px; border-bottom: 1px solid var(--line); }
rect { fill: var(--band); }
.between { fill: var(--band-between); }
</style>
