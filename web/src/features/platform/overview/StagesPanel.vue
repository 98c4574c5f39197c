<script setup lang="ts">
import { computed, watch } from 'vue'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { useDivisions } from '@/frame/divisions'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { numberText } from '@/ui/format'
import OverviewPanel from './OverviewPanel.vue'

/** Bar heights are counts, with the median days between the bars and the items now waiting below. This is not a funnel, because clues and cases have other
 * origins too. */
type Stage = Schemas['Stage']
defineProps<{ waitsFor?: string }>()
const divisions = useDivisions()
const load = useLoad(() => get('/api/overview/stages', divisions.scope))
watch(() => divisions.scope, () => load.reload())
useLive(['orders', 'clues', 'cases'], () => void load.reload(), 5_000)

const maxCount = computed(() => Math.max(1, ...(load.data.value ?? []).map(stage => stage.reached.value ?? 0)))
const heightOf = (stage: Stage) => Math.max(4, (stage.reached.value ?? 0) / maxCount.value * 100)
const daysText = (days: number) => days < 1 ? '不足 1 天' : `${numberText(days, 1)} 天`
/** Says whether a stage is slower or faster than in the previous 90 days, if the difference is noticeable. */
function trendOf({ days, daysBefore }: Stage) {
  if (days === null || daysBefore === null) return undefined
  const extraDays = Math.round((days - daysBefore) * 10) / 10
  return Math.abs(extraDays) < 0.2 ? { word: '与之前相当', slow: false } : { word: `${extraDays > 0 ? '慢' : '快'} ${Math.abs(extraDays)} 天`, slow: extraDays > 0 }
}
</script>

<template>
  <OverviewPanel title="督办、线索和案件" hint="近 90 天的件数；下方为累计未办结数" :load="load"
    to="/orders/statistics" more="督办统计" :waits-for="waitsFor">
    <template #default="{ data }">
      <ol>
        <li v-for="(stage, at) in data" :key="stage.order">
          <RouterLink :to="stage.reached.path" :title="stage.reached.definition"
            class="count"><small>{{ stage.reached.title }}</small><b>{{ stage.reached.value }}</b></RouterLink>
          <div class="flow">
            <i class="bar" :style="{ height: `${heightOf(stage)}%` }" />
            <span v-if="data[at + 1]?.days !== null && data[at + 1]" class="days" title="至下一环节的通常用时（天）"
              :class="{ slow: trendOf(data[at + 1]!)?.slow }"><small>通常间隔</small>{{ daysText(data[at + 1]!.days!) }}</span>
          </div>
          <div class="waits">
            <span class="now">
              <RouterLink v-for="(one, place) in stage.waiting.filter((one, n) => n === 0 || one.value)" :key="one.title" :to="one.path" :title="one.definition"
                :class="{ late: place > 0 }">{{ one.title }} {{ one.value }}</RouterLink>
            </span>
            <span v-if="data[at + 1] && trendOf(data[at + 1]!)" :class="{ slow: trendOf(data[at + 1]!)!.slow }">{{ trendOf(data[at + 1]!)!.word }}</span>
          </div>
        </li>
      </ol>
    </template>
  </OverviewPanel>
</template>

<style scoped>
ol { display: flex; flex: 1; min-height: 0; margin: 0; padding: 0 14px 8px; list-style: none; }
li { display: flex; flex: 1.9; flex-direction: column; min-width: 0; }
li:last-child { flex: 1; }
.count { display: flex; flex-direction: column; color: var(--ink); line-height: 1.25; }
.count:hover { color: var(--accent); text-decoration: none; }
small { color: var(--ink-2); font-size: 13px; }
b { font-size: 24px; line-height: 1.15; font-variant-numeric: tabular-nums; }
.flow { position: relative; display: flex; flex: 1; align-items: flex-end; min-height: 30px; margin-top: 2px; }
.bar { flex: 0 0 52%; background: #609a8a; }
li:last-child .bar { flex: 1; }
.days { position: absolute; bottom: 0; right: 0; width: 48%; font-size: 13px; font-weight: 600; line-height: 16px; text-align: center; }
.days small { display: block; font-size: 12px; font-weight: 400; }
.waits { display: flex; gap: 4px; min-height: 36px; padding-top: 3px; color: var(--ink-2); font-size: 12px; line-height: 17px; }
.waits > span { flex: 1; white-space: nowrap; }
.waits > span:last-child:not(.now) { text-align: center; }
.now { display: flex; flex-direction: column; font-size: 13px; }
.late { color: var(--overdue-text); font-weight: 600; }
.slow { color: var(--near-text); }
</style>
