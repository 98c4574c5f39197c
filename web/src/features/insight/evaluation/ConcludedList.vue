<script setup lang="ts">
import type { RowOf } from '@/api/served'
import { words } from '@/api/words'
import ListPage from '@/ui/ListPage.vue'
import { tabsOf, type Column } from '@/ui/list/columns'

const columns: Column<RowOf<'/api/evaluations'>>[] = [
  { key: 'title', label: '名称', minWidth: 260, sort: true },
  { key: 'area', label: '地区', width: 140 },
  { key: 'fromDay', label: '开始日期', kind: 'date', sort: true },
  { key: 'toDay', label: '结束日期', kind: 'date', sort: true },
  { key: 'state', label: '状态', kind: 'state', words: words.EvaluationState, width: 120 },
  { key: 'concludedByName', label: '评估人', width: 100 },
  { key: 'concludedAt', label: '作出结论', kind: 'time', sort: true },
]
</script>

<template>
  <ListPage name="evaluations" title="评估结论" path="/api/evaluations" topic="evaluations" :columns="columns" :states="tabsOf(words.EvaluationState)"
    :row-path="row => `/evaluations/${row.id}`" search-for="名称、结论"
    :empty="{ title: '还没有评估结论', detail: '在“效能评估”中选好地区和期间后作出。' }" />
</template>
