<script setup lang="ts">
import type { Answer } from '@/api/served'
import { words } from '@/api/words'
import StateTag from '@/ui/StateTag.vue'
import { figure } from '../quality/quality'

/** One target: a bar for the year so far, with a line marking the target. */
defineProps<{ track: Answer<'/api/quality-targets'>['air'][number]['goodDays'], /** End of the scale. */ most: number, digits: number }>()
</script>

<template>
  <td class="words track">
    <div>
      <b>{{ figure(track.soFar, digits) }}</b>
      <p class="gauge" aria-hidden="true">
        <i :class="track.standing" :style="{ width: `${100 * (track.soFar ?? 0) / most}%` }" />
        <em v-if="track.target !== null" :style="{ left: `${100 * track.target / most}%` }" />
      </p>
      <span><StateTag v-bind="words.TargetStanding[track.standing]" /></span>
    </div>
    <p v-if="track.say" class="hint">{{ track.say }}</p>
  </td>
</template>

<style scoped>
.figures .track { width: 44%; min-width: 240px; white-space: normal; vertical-align: top; }
div { display: flex; align-items: center; gap: var(--gap-3); }
b { min-width: 2.2em; font-size: 16px; } div > span { min-width: 72px; }
.gauge { position: relative; flex: 1; height: 8px; background: var(--line); }
i { display: block; height: 100%; background: var(--series-1); }
i.behind { background: var(--alarm-orange); } i.missed { background: var(--overdue); } i.tooFew, i.noTarget { background: var(--paused); }
em { position: absolute; top: -4px; bottom: -4px; border-left: 2px solid var(--ink); }
.hint { font-size: 12px; }
</style>
