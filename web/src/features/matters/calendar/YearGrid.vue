<script setup lang="ts">
import { computed } from 'vue'
import { markOf, monthsOf, type CalendarFile } from './calendar'

/** Shows twelve months. Every day that is not an ordinary workday is identified by text, not only by colour. */
const props = defineProps<{ file: CalendarFile }>()
const months = computed(() => monthsOf(props.file.days))
const words = { makeup: '班', holiday: '休', weekend: '', work: '' } as const
const describeDay = (day: CalendarFile['days'][number]) =>
  `${day.date} ${day.workday ? '工作日' : '非工作日'}${day.name ? `，${day.name}` : ''}${props.file.year.provisional ? '（暂定）' : ''}`
</script>

<template>
  <div class="months">
    <table v-for="month in months" :key="month.number" class="month">
      <caption>{{ month.number }}月</caption>
      <thead><tr><th v-for="word in '一二三四五六日'" :key="word" scope="col">{{ word }}</th></tr></thead>
      <tbody>
        <tr v-for="(week, at) in month.weeks" :key="at">
          <td v-for="(day, place) in week" :key="place" :class="day && markOf(day)" :title="day && describeDay(day)">
            <template v-if="day">{{ Number(day.date.slice(8)) }}<small v-if="words[markOf(day)]">{{ words[markOf(day)] }}</small></template>
          </td>
        </tr>
      </tbody>
    </table>
  </div>
</template>

<style scoped>
.months { display: grid; grid-template-columns: repeat(auto-fill, minmax(232px, 1fr)); gap: var(--gap-4); }
.month { width: 100%; table-layout: fixed; font-size: 13px; font-variant-numeric: tabular-nums; align-self: start; }
caption { text-align: left; font-weight: 600; padding-bottom: 4px; }
th { color: var(--ink-3); font-weight: 400; font-size: 12px; }
td { height: 28px; padding-left: 4px; text-align: left; border: 1px solid var(--line); position: relative; }
td small { position: absolute; right: 2px; top: 0; font-size: 12px; line-height: 12px; }
.weekend { color: var(--ink-3); background: var(--page); }
.holiday { color: var(--overdue-text); background: #fbeeec; }
.makeup { color: var(--accent); background: var(--accent-soft); font-weight: 600; }
</style>
