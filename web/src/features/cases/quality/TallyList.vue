<script setup lang="ts">
import type { RowOf } from '@/api/served'
import { words } from '@/api/words'
import DayRange from '@/ui/DayRange.vue'
import ListPage from '@/ui/ListPage.vue'
import type { Column } from '@/ui/list/columns'
import { optionsOf } from '@/ui/tone'

const columns: Column<RowOf<'/api/case-tallies'>>[] = [
  { key: 'title', label: '案由', minWidth: 270, none: '不在查看范围' },
  { key: 'number', label: '立案文号', width: 170, hidden: true },
  { key: 'filedOn', label: '立案日期', kind: 'date', sort: true },
  { key: 'filedLate', label: '立案期限', width: 90, text: row => (row.filedLate === null ? null : row.filedLate ? '逾期' : '按期'), none: '不详' },
  { key: 'decidedOn', label: '决定日期', kind: 'date', sort: true, none: '未决定' },
  { key: 'step', label: '环节', width: 170, words: words.TimedStep },
  { key: 'days', label: '用时', kind: 'number', unit: '日', sort: true },
  { key: 'article', label: '处罚依据', minWidth: 190 },
  { key: 'suggested', label: '建议罚款', kind: 'number', unit: '元', hidden: true },
  { key: 'fine', label: '罚款', kind: 'number', unit: '元', sort: true },
  { key: 'deviationPercent', label: '偏离', kind: 'number', unit: '%', sort: true },
]
</script>

<template>
  <ListPage name="case-tallies" path="/api/case-tallies" topic="case-tallies" :columns="columns" :row-path="row => `/cases/${row.id}`"
    search-for="立案文号、条款">
    <template #filters="{ filter }">
      <DayRange v-model:from="filter.from" v-model:to="filter.to" />
      <el-select v-model="filter.step" clearable placeholder="用时：立案至决定" aria-label="环节" :options="optionsOf(words.TimedStep)" />
      <el-select v-model="filter.deviation" clearable placeholder="裁量偏离" aria-label="裁量偏离" :options="optionsOf(words.FineDeviation)" />
      <el-tag v-if="filter.filed" closable @close="filter.filed = ''">按立案日期</el-tag>
      <el-tag v-if="filter.late" closable @close="filter.late = ''">{{ filter.late === 'true' ? '逾期立案' : '按期立案' }}</el-tag>
      <el-tag v-if="filter.suggested" closable @close="filter.suggested = ''">有建议数额</el-tag>
      <el-tag v-if="filter.article" closable @close="filter.article = ''">{{ filter.article }}</el-tag>
    </template>
  </ListPage>
</template>
