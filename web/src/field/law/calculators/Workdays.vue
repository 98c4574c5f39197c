<script setup lang="ts">
import { computed, ref } from 'vue'
import { dateText, halfWidth, paperDate, weekdayOf } from '@/ui/format'
import { now } from '../../link/clock'
import type { Handbook } from '../handbook'
import { workdaysAfter, type Reckoning } from '../reckon'
import Reckoned from './Reckoned.vue'

const props = defineProps<{ handbook: Handbook }>()
const [start, countText] = [ref(dateText(now())), ref('')]
const reckoning = computed((): Reckoning | undefined => {
  if (!countText.value || !/^\d{4}-/.test(start.value)) return undefined
  if (!/^[1-9]\d{0,2}$/.test(halfWidth(countText.value))) return { outcome: 'open', result: '请填 1 到 999 的整数', working: [] }
  const { calendar } = props.handbook
  const { day, provisional, passed } = workdaysAfter(start.value, Number(halfWidth(countText.value)), calendar)
  const notices = calendar.filter(year => !year.provisional && year.number >= parseInt(start.value) && year.number <= parseInt(day))
  return {
    outcome: 'open',
    result: `${paperDate(day)} 周${'一二三四五六日'[weekdayOf(day) - 1]}${provisional ? '（暂定）' : ''}`,
    working: [
      '开始之日不计算在内',
      ...passed.map(each => `${each.date} ${each.name}，${each.workday ? '计为' : '不计为'}工作日`),
      ...provisional ? ['部分年份尚未载入放假通知，日期可能变动'] : [],
      ...notices.map(year => `依据：${year.document}`),
    ],
  }
})
</script>

<template>
  <label class="field">起算日期<input v-model="start" type="date" min="2000-01-01" max="2099-12-31"></label>
  <label class="field">工作日数<input v-model="countText" inputmode="numeric"></label>
  <Reckoned :reckoning="reckoning" />
</template>
