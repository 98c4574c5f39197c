<script setup lang="ts">
import { computed } from 'vue'
import { words } from '@/api/words'
import { useMenuChoices } from '@/frame/menuChoices'
import { daysOfPeriod, type Period } from './periods'
import { cellOfDay, dayText } from './format'

/** A range of Beijing days, both ends included, as `yyyy-MM-dd`. A note appears if the range begins before the installation's first day. */
defineProps<{
  /** Whether the days are being planned, in which case past periods are not offered. */
  planned?: boolean
}>()
const from = defineModel<string | undefined>('from')
const to = defineModel<string | undefined>('to')
/** The preset period that matches these days; `days` once other days are entered. */
const period = defineModel<string | undefined>('period')
let clickedPeriod: Period | undefined
const choices = useMenuChoices()
const beginsEarly = computed(() => from.value && choices.firstDay && from.value < choices.firstDay)

const range = computed({
  get: () => (from.value && to.value ? [from.value, to.value] as [string, string] : undefined),
  set: days => {
    [from.value, to.value] = days ?? [undefined, undefined]
    period.value = clickedPeriod && days?.[0] === daysOfPeriod(clickedPeriod).from && days[1] === daysOfPeriod(clickedPeriod).to ? clickedPeriod : 'days'
  },
})

const periods = (Object.keys(words.AnalysisPeriod).filter(key => key !== 'days') as Period[]).map(one => ({
  text: words.AnalysisPeriod[one].word,
  value() {
    clickedPeriod = one
    return Object.values(daysOfPeriod(one)).map(cellOfDay)
  },
}))
</script>

<template>
  <span class="day-range">
    <el-date-picker v-model="range" type="daterange" value-format="YYYY-MM-DD" start-placeholder="开始日期" end-placeholder="结束日期" range-separator="至" unlink-panels
      :shortcuts="planned ? undefined : periods" aria-label="日期范围" />
    <small v-if="beginsEarly && !planned">本系统 {{ dayText(choices.firstDay!) }} 启用，<br>更早的记录可能不完整</small>
  </span>
</template>

<style scoped>
.day-range { display: inline-flex; flex-wrap: wrap; align-items: center; gap: 0 var(--gap-2); }
.day-range :deep(.el-date-editor) { flex: none; width: 250px; }
small { color: var(--ink-2); font-size: 12px; line-height: 1.25; white-space: nowrap; }
</style>
