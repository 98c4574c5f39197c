<script setup lang="ts">
import type { RowOf } from '@/api/served'
import { words } from '@/api/words'
import ListPage from '@/ui/ListPage.vue'
import { tabsOf, type Column } from '@/ui/list/columns'
import { valueText } from './figures'

const columns: Column<RowOf<'/api/improvements'>>[] = [
  { key: 'title', label: '薄弱环节', minWidth: 200, sort: true },
  { key: 'area', label: '地区', width: 120 },
  { key: 'gaugeTitle', label: '指标', width: 150 },
  { key: 'evaluated', label: '评估时', width: 96, text: row => valueText(row.evaluated.cell.value, row.unit) },
  { key: 'target', label: '目标', width: 96, text: row => (row.target === null ? null : valueText(row.target, row.unit)), none: '未定' },
  { key: 'reached', label: '验收时', width: 96, text: row => row.reached && valueText(row.reached.cell.value, row.unit), none: '未验收' },
  { key: 'ownerName', label: '责任人', width: 90 },
  { key: 'state', label: '状态', kind: 'state', words: words.ImprovementState },
  { key: 'dueAt', label: '完成期限', kind: 'due', sort: true, done: row => row.state !== 'assigned' },
]
</script>

<template>
  <ListPage name="improvements" title="改进事项" path="/api/improvements" topic="improvements" :columns="columns" :states="tabsOf(words.ImprovementState)"
    :row-path="row => `/improvements/${row.id}`" search-for="薄弱环节、责任人"
    :empty="{ title: '还没有改进事项', detail: '改进事项在一份评估结论中交办。' }" />
</template>
