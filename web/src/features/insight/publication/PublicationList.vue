<script setup lang="ts">
import DueClock from '@/ui/DueClock.vue'
import ListPage from '@/ui/ListPage.vue'
import type { Column } from '@/ui/list/columns'
import { dueOf, publicationStates, type PublicationRow } from './publication'
import PublicityLinks from './PublicityLinks.vue'

const states = Object.entries(publicationStates).map(([key, { word }]) => ({ key, word }))
const columns: Column<PublicationRow>[] = [
  { key: 'number', label: '决定书文号', minWidth: 180, sort: true },
  { key: 'title', label: '案由', minWidth: 240 },
  { key: 'state', label: '状态', kind: 'state', width: 126, words: publicationStates },
  { key: 'decidedOn', label: '决定日期', kind: 'date', sort: 'decided' },
  { key: 'dueOn', label: '公开或撤回期限', width: 170, sort: 'due' },
  { key: 'publishedAt', label: '公开时间', kind: 'time', none: '未公开' },
  { key: 'shownUntil', label: '公示至', kind: 'date', sort: true, none: '未公开' },
  { key: 'confirmedByName', label: '确认人', width: 90, none: '未确认' },
]
</script>

<template>
  <ListPage name="publications" title="决定公开" path="/api/publications" topic="publications" :columns="columns" :states="states"
    :row-path="row => `/publication/${row.id}`" search-for="案由、文号" :empty="{ title: '没有待公开的决定', detail: '作出处罚决定后，系统自动准备脱敏文本，请在公开期限内核对公开。' }">
    <template #above><PublicityLinks here="/publication" /></template>
    <template #cell-dueOn="{ row }"><DueClock v-bind="dueOf(row)" :provisional="row.provisional" dated /></template>
  </ListPage>
</template>
