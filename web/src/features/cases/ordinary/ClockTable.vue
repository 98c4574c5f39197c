<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import DeadlineTag from '@/ui/DeadlineTag.vue'
import { daysLate } from '@/ui/clock'
import { dayText, today } from '@/ui/format'
import { lapsed, pauseOf, whyOf, type Clock } from './case'
import WhatIf from './WhatIf.vue'

/** Every clock of the case; 依据 opens its calculation. */
defineProps<{ clocks: readonly Clock[] }>()
const whatIfClock = shallowRef<Clock>()
const isWhatIfOpen = ref(false)
</script>

<template>
  <p v-if="clocks.length === 0" class="hint">暂无期限。</p>
  <table v-else class="clocks ruled">
    <thead><tr><th scope="col">期限</th><th scope="col">起算</th><th scope="col">届满</th><th scope="col">情况</th></tr></thead>
    <tbody>
      <tr v-for="clock in clocks" :key="clock.id">
        <td>{{ clock.name }}</td>
        <td>
          {{ dayText(clock.startOn) }}
          <button v-if="!clock.dueAt" type="button" class="as-link no-print" :aria-label="`试算${clock.name}`"
            @click="whatIfClock = clock; isWhatIfOpen = true">试算</button>
        </td>
        <td>
          {{ clock.dueOn ? dayText(clock.dueOn) : clock.notBefore ? `不早于 ${dayText(clock.notBefore)}` : '不能确定' }}<span
            v-if="clock.unshiftedOn && clock.unshiftedOn !== clock.dueOn"
            class="hint">（原 {{ dayText(clock.unshiftedOn) }}，顺延）</span>
          <span v-for="(was, at) in clock.earlier" :key="at" class="hint was">原为{{ was.shown }}：{{ was.because }}</span>
        </td>
        <td>
          <span v-if="lapsed(clock)" class="hint">已届满</span>
          <DeadlineTag v-else-if="!clock.doneOn" :due="clock.dueAt ?? clock.dueOn ?? clock.notBefore" :provisional="clock.provisional"
            :paused="!!pauseOf(clock, today())" :why="whyOf(clock)" />
          <DeadlineTag v-else done :late="clock.result?.includes('逾期') ? daysLate(clock.dueOn, clock.doneOn) : 0" :due="clock.dueOn" :why="whyOf(clock)" />
          <span v-if="clock.doneOn" class="hint when">{{ dayText(clock.doneOn) }} {{ clock.result }}</span>
        </td>
      </tr>
    </tbody>
  </table>
  <WhatIf v-if="whatIfClock" v-model:open="isWhatIfOpen" :limit="whatIfClock.key" :on="whatIfClock.startOn" />
</template>

<style scoped>
.when { margin-left: 8px; }
.was { display: block; font-size: 12px; }
</style>
