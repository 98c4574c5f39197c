<script setup lang="ts">
import { computed } from 'vue'
import type { Schemas } from '@/api/served'
import { dayName } from '@/ui/format'

/** One block per day. A day without a figure shows the reason: production was stopped, or there is no valid data. */
const props = defineProps<{ days: readonly Schemas['PublicDay'][] }>()
const kinds = [
  { state: 'good', word: '达标' }, { state: 'over', word: '高于限值' }, { state: 'stopped', word: '停产' }, { state: 'none', word: '无有效数据或未判定' },
]
const kindCounts = computed(() =>
  kinds.map(kind => ({ ...kind, days: props.days.filter(day => day.state === kind.state).length })).filter(kind => kind.days > 0))
/** A day can comply in some factors and lack valid data of others. */
const gapNotes = computed(() => {
  const notes = props.days.filter(day => day.state !== 'over' && day.say).map(day => day.say)
  return [...new Set(notes)].map(say => `${notes.filter(one => one === say).length} 天${say}`)
})
const wordOf = (state: string) => kinds.find(kind => kind.state === state)?.word
</script>

<template>
  <div class="strip">
    <i v-for="day in days" :key="day.day" :class="day.state" role="img" :aria-label="`${dayName(day.day)} ${wordOf(day.state)}`"
      :title="`${dayName(day.day)} ${wordOf(day.state)} ${day.say}`" />
  </div>
  <p class="legend"><span>{{ days.length ? dayName(days[0]!.day) : '' }}</span><span>{{ days.length ? dayName(days.at(-1)!.day) : '' }}</span></p>
  <p class="legend kinds"><span v-for="kind in kindCounts" :key="kind.state"><i :class="kind.state" /> {{ kind.word }} {{ kind.days }} 天</span></p>
  <p v-if="gapNotes.length" class="legend">其中 {{ gapNotes.join('；') }}。“达标”仅就有效数据而言。</p>
</template>

<style scoped>
.strip { display: flex; align-items: flex-end; gap: 3px; height: 46px; margin-top: var(--gap-3); }
.strip i { flex: 1; height: 26px; }
.strip .over { height: 46px; }
.good { background: #8fb8ab; } .over { background: var(--overdue); }
.stopped { background: repeating-linear-gradient(45deg, #cfd6d3 0 3px, #f2f5f3 3px 7px); }
.none { border: 1px dashed #b7c1bc; background: none; }
.legend { display: flex; flex-wrap: wrap; justify-content: space-between; gap: 2px var(--gap-3); margin-top: var(--gap-2); }
.legend { color: var(--ink-2); font-size: 13px; } .kinds { justify-content: flex-start; }
.legend i { display: inline-block; width: 11px; height: 11px; vertical-align: -1px; }
</style>
