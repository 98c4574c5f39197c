<script setup lang="ts">
import { useSession } from '@/frame/session'
import DayRange from '@/ui/DayRange.vue'
import ListPage from '@/ui/ListPage.vue'
import { dayText, shortText, unitText } from '@/ui/format'
import UnjudgedNote from '../unjudged/UnjudgedNote.vue'
import RaiseClues from './RaiseClues.vue'
import VerdictCard from './VerdictCard.vue'
import { factorText, figure, limitText, listedValue, meanText, outcomeTabs, titleText, trusts } from './verdict'

const session = useSession()
</script>

<template>
  <ListPage name="verdicts" path="/api/verdicts" :states="outcomeTabs" search-for="企业、排放口、因子" :selectable="session.may('checkOrders')" opens-at="exceeded"
    :initial="{ period: '', over: '', from: '', to: '' }" :row-path="row => `/verdicts/${row.id}`" :row-title="row => titleText(row)"
    :shows="['enterpriseName', 'outcome', 'factorName', 'outletName', 'period', 'startAt', 'value', 'limit', 'unit', 'multiple', 'colour']"
    :looks="{
      factorName: { text: factorText },
      period: { text: meanText },
      startAt: { kind: 'text', minWidth: 140, text: row => (row.period === 'day' ? dayText(row.startAt) : shortText(row.startAt)) },
      value: { text: row => listedValue(row) },
      limit: { text: limitText },
      unit: { text: row => unitText(row.unit) },
      multiple: { text: row => (row.outcome === 'exceeded' && row.multiple ? figure(row.multiple) : null) },
      awaitsReview: { text: row => (row.awaitsReview && !row.supersededAt ? '待审核' : '不需要') },
      trust: { kind: 'state', words: { ...trusts, text: { ...trusts.text, word: '据原文或档案' } }, text: row => row.trust },
    }"
    :empty="{ title: '暂无判定为超标或预警的数据', detail: '小时数据到达即判定，自然日结束后判定日均值；超标、预警和有效数据不足的日期在此列出，达标情况见排放口的“逐时判定”。' }">
    <template #filters="{ filter }">
      <el-select v-model="filter.period" clearable placeholder="小时和日" aria-label="均值">
        <el-option value="hour" label="小时均值" />
        <el-option value="day" label="日均值" />
      </el-select>
      <DayRange v-model:from="filter.from" v-model:to="filter.to" />
      <el-tag v-if="filter.over" closable @close="filter.over = ''">超过限值的小时</el-tag>
    </template>
    <template #above><UnjudgedNote /></template>
    <template #bulk="{ rows, reload }"><RaiseClues :ids="rows.map(row => row.id)" @done="reload" /></template>
    <template #drawer="{ row }"><VerdictCard :id="row.id" /></template>
  </ListPage>
</template>
