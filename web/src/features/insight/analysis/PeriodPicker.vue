<script setup lang="ts">
import { words } from '@/api/words'
import { today } from '@/ui/format'
import type { Days } from './question'

/** Picks a period relative to today, or a fixed date range. */
const days = defineModel<Days>({ required: true })
const choosePeriod = (period: Days['period']) => {
  days.value = period === 'days' ? { period, from: `${today().slice(0, 8)}01`, to: today() } : { period, from: null, to: null }
}
const pickDates = ([from, to]: [string, string]) => { days.value = { period: 'days', from, to } }
</script>

<template>
  <span class="period">
    <el-select :model-value="days.period" aria-label="时段" class="kind" @update:model-value="choosePeriod">
      <el-option v-for="({ word }, key) in words.AnalysisPeriod" :key="key" :value="key" :label="word" />
    </el-select>
    <span v-if="days.period === 'days'" class="days">
      <el-date-picker :model-value="[days.from ?? '', days.to ?? '']" type="daterange" value-format="YYYY-MM-DD" start-placeholder="开始日期" end-placeholder="结束日期"
        range-separator="至" unlink-panels :clearable="false" aria-label="日期范围" @update:model-value="pickDates" />
    </span>
  </span>
</template>

<style scoped>
.period { display: inline-flex; flex-wrap: wrap; gap: var(--gap-2); }
.kind { flex: 1; min-width: 112px; }
.days { display: inline-flex; flex: 1 0 240px; }
.days :deep(.el-date-editor) { width: 100%; }
</style>
