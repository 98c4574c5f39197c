<script setup lang="ts">
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import { numberText, plainText } from '@/ui/format'

type Tally = Schemas['MonitoringTaskTally']
type Month = Schemas['PlannedMonth']

/** The lines of a plan, month by month: measurements done compared with measurements due. */
defineProps<{ lines: readonly Tally[], editable: boolean }>()
const emit = defineEmits<{ drop: [line: Tally['line']] }>()

const percent = (done: number, due: number) => `${(100 * done / due).toFixed(1)}%`
const monthsOf = (tally: Tally) => Array.from({ length: 12 }, (_, at) => tally.months.find(one => one.month === at + 1))
const toneOf = ({ ended, done, due }: Month) => (due > 0 && done === due ? 'whole' : !ended ? 'later' : done > 0 ? 'part' : 'none')
const textOf = (tally: Tally, month: Month) =>
  (toneOf(month) === 'later' ? '未到' : tally.automatic ? `${Math.floor(100 * month.done / month.due)}%` : `${month.done}/${month.due}`)
const describeMissing = (tally: Tally) =>
  tally.months.filter(one => one.ended && one.missing.length).map(one => `${one.month}月 ${one.missing.join('、')}`).join('；')
</script>

<template>
  <section v-for="tally in lines" :key="tally.line.siteId + tally.line.pace">
    <header>
      <RouterLink :to="`/sites/${tally.line.siteId}`">{{ plainText(tally.line.site) }}</RouterLink>
      <span class="hint grow">{{ words.MonitoringPace[tally.line.pace].word }}：{{ tally.line.factors.map(one => one.name).join('、') }}</span>
      <span v-if="tally.due"><b>{{ percent(tally.done, tally.due) }}</b> {{ numberText(tally.done) }} / {{ numberText(tally.due) }} 项次</span>
      <span v-else>暂无到期的项次</span>
      <button v-if="editable" type="button" class="as-link" @click="emit('drop', tally.line)">移除</button>
    </header>
    <ol>
      <li v-for="(month, at) in monthsOf(tally)" :key="at" :class="month && toneOf(month)">
        <small>{{ at + 1 }}月</small>{{ month ? textOf(tally, month) : '—' }}
      </li>
    </ol>
    <p v-if="!tally.automatic && describeMissing(tally)" class="hint">缺测：{{ describeMissing(tally) }}</p>
  </section>
</template>

<style scoped>
section { padding: var(--gap-3) 0; border-top: 1px solid var(--line); }
header { display: flex; flex-wrap: wrap; align-items: baseline; gap: var(--gap-2); }
ol { display: grid; grid-template-columns: repeat(auto-fit, minmax(44px, 1fr)); gap: 2px; margin: var(--gap-2) 0 var(--gap-1); padding: 0; list-style: none; }
li { padding: var(--gap-1) 0; color: var(--ink-3); font-size: 13px; text-align: center; } small { display: block; font-size: 12px; }
.later { background: var(--page); }
.whole { background: #dcefe3; color: var(--in-time-text); }
.part { background: #fdf6e3; color: var(--near-text); }
.none { background: #fbeeec; color: var(--overdue-text); }
</style>
