<script setup lang="ts">
import { computed } from 'vue'
import { today } from '@/ui/format'
import { daysOf, type Span } from './days'

/** A stretch of time day by day, each day coloured by what it counts as, with the sums below. */
const props = defineProps<{ spans: readonly Span[], between: string }>()
const days = computed(() => daysOf(props.spans, props.between))
const sums = computed(() => days.value.filter((one, at, all) => all.findIndex(other => other.word === one.word) === at)
  .map(({ word, look }) => ({ word, look, days: days.value.filter(one => one.word === word).length })))
const now = today()
</script>

<template>
  <figure v-if="days.length" class="strip gap-above">
    <div class="days" role="img" :aria-label="sums.map(sum => `${sum.word} ${sum.days} 日`).join('，')">
      <span v-for="(one, at) in days" :key="one.day" class="day" :title="`${one.day} ${one.word}`">
        <small>{{ one.day === now ? '今天' : at === 0 || one.day.endsWith('-01') ? `${Number(one.day.slice(5, 7))}月` : '' }}</small>
        <i :class="[one.look, { now: one.day === now }]">{{ Number(one.day.slice(8)) }}</i>
      </span>
    </div>
    <figcaption><span v-for="sum in sums" :key="sum.word"><i :class="sum.look" />{{ sum.word }} <b>{{ sum.days }}</b> 日</span></figcaption>
  </figure>
</template>

<style scoped>
.days { display: flex; flex-wrap: wrap; gap: 2px; }
.day { display: grid; width: 24px; } small { height: 16px; color: var(--ink-2); font-size: 11px; white-space: nowrap; }
i { border-radius: 3px; font-size: 11px; font-style: normal; line-height: 24px; text-align: center; }
.counted { background: var(--series-1); color: var(--surface); } .more { background: var(--series-2); color: var(--surface); }
.bad { background: var(--overdue); color: var(--surface); } .free { background: var(--line); color: var(--ink); }
.event { box-shadow: inset 0 0 0 1px var(--ink-2); } .now { outline: 2px solid var(--ink); }
figcaption { display: flex; flex-wrap: wrap; gap: var(--gap-1) var(--gap-4); margin-top: var(--gap-2); font-size: 13px; }
figcaption i { display: inline-block; width: 12px; height: 12px; margin-right: 4px; vertical-align: -1px; }
</style>
