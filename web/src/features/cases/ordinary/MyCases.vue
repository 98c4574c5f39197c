<script setup lang="ts">
import type { RowOf } from '@/api/served'
import ListPage from '@/ui/ListPage.vue'
import type { Column } from '@/ui/list/columns'

/** The enterprise's own cases, from the first paper served on it. */
const columns: Column<RowOf<'/api/my/cases'>>[] = [
  { key: 'title', label: '案由', minWidth: 340, sort: true, text: row => `${row.title}（${row.actFrom}${row.actTo === row.actFrom ? '' : ' 起'}）` },
  { key: 'outcome', label: '处理结果', minWidth: 250, none: '未告知' },
  { key: 'stateWord', label: '阶段', width: 110 },
  { key: 'waiting', label: '待办', width: 110, none: '无' },
  { key: 'noticeReceivedOn', label: '告知书送达', kind: 'date', none: '未送达' },
  { key: 'statementDue', label: '陈述申辩期限', kind: 'due', none: '无' },
]
</script>

<template>
  <ListPage name="my-cases" title="我的案件" path="/api/my/cases" topic="cases" :columns="columns" search-for="案由" :by-division="false"
    :row-path="row => `/my-cases/${row.id}`" :empty="{ title: '没有案件', detail: '生态环境部门向本企业送达文书后，案件在这里出现，可以查看文书、陈述申辩。' }" />
</template>
