<script setup lang="ts">
import { computed } from 'vue'
import { deadlineEnd, readClock } from './clock'
import { openWhy, type Why } from './why'
import { useNow } from './useNow'
import { dueText, paperDate, type Instant } from './format'

/** A deadline: green in time, yellow near, red overdue, grey paused, each with its label; 依据 shows how it was calculated. */
const props = defineProps<{
  due?: Instant | null
  paused?: boolean
  done?: boolean
  /** The number of days after the last day by which the work was finished late. */
  late?: number | null
  /** Whether the term runs into a year whose holidays are not yet announced. */
  provisional?: boolean
  /** Also shows the last day, which a list shows nowhere else. */
  dated?: boolean
  /** The calculation of the deadline, or a function that fetches it. */
  why?: Why | (() => Promise<Why>)
}>()

const now = useNow()
const reading = computed(() => readClock(props.due, now.value, props))
const end = computed(() => deadlineEnd(props.due ?? NaN))
const tooltip = computed(() => (end.value ? dueText(end.value)!.replace(/^\S+/, `截止 ${paperDate(end.value - 1)}`) : undefined))
</script>

<template>
  <span class="due-clock small-text" :class="[reading.state, { dated }]" :title="tooltip">
    <span class="word"><i class="dot" aria-hidden="true" />{{ reading.word }}</span>
    <span v-if="provisional" class="mark" title="所跨年份的节假日安排尚未公布，日期可能变化">暂定</span>
    <span v-if="dated && reading.day" class="day">{{ reading.day }}</span>
    <button v-if="why" type="button" class="as-link no-print" @click.stop="openWhy(why)">依据</button>
  </span>
</template>

<style scoped>
.due-clock, .word { display: inline-flex; align-items: center; gap: 5px; white-space: nowrap; }
.dot { width: 8px; height: 8px; border-radius: 50%; flex: none; }
.in-time { color: var(--in-time-text); } .in-time .dot { background: var(--in-time); }
.near { color: var(--near-text); font-weight: 600; } .near .dot { background: var(--near); }
.overdue { color: var(--overdue-text); font-weight: 600; } .overdue .dot { background: var(--overdue); }
.paused, .done, .none { color: var(--paused-text); } .paused .dot, .done .dot { background: var(--paused); } .none .dot { display: none; }
/* In a column too narrow for both, the day drops out whole. */
.dated { flex-wrap: wrap; max-height: 20px; line-height: 20px; overflow: hidden; vertical-align: middle; }
.day { color: var(--ink-2); font-size: 12px; font-weight: 400; }
.mark { padding: 0 5px; border: 1px dashed var(--near); border-radius: 3px; color: var(--near-text); font-size: 12px; font-weight: 400; }
@media print { .in-time > *, .near > *, .overdue > * { display: none; } .in-time::after, .near::after, .overdue::after { content: attr(title); } }
</style>
