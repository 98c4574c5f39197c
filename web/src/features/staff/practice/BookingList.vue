<script setup lang="ts">
import type { RowOf } from '@/api/served'
import { words } from '@/api/words'
import { tabsOf, type Column } from '@/ui/list/columns'
import ListPage from '@/ui/ListPage.vue'
import { dateText } from '@/ui/words'

const columns: Column<RowOf<'/api/base-bookings'>>[] = [
  { key: 'baseName', label: '基地', minWidth: 220, sort: true },
  { key: 'startsAt', label: '日期', sort: true, text: row => dateText(row.startsAt) },
  { key: 'part', label: '时段', width: 70, words: words.BookedPart },
  { key: 'unit', label: '单位', sort: true },
  { key: 'people', label: '人数', kind: 'number', width: 90, sort: true },
  { key: 'state', label: '状态', kind: 'state', words: words.BaseBookingState },
  { key: 'purpose', label: '实训内容', minWidth: 220 },
  { key: 'bookedByName', label: '预约人' },
]
</script>

<template>
  <ListPage name="base-bookings" title="基地预约" path="/api/base-bookings" topic="base-bookings" :columns="columns" :states="tabsOf(words.BaseBookingState)"
    search-for="基地、单位" :row-path="row => `/base-bookings/${row.id}`" :empty="{ title: '还没有预约', detail: '单位负责人在“实训基地”里点一个有名额的格子，就可以预约。' }" />
</template>
