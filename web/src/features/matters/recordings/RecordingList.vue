<script setup lang="ts">
import { words } from '@/api/words'
import DayRange from '@/ui/DayRange.vue'
import ListPage from '@/ui/ListPage.vue'
import { tabsOf } from '@/ui/list/columns'
import FilmedShare from './FilmedShare.vue'
</script>

<template>
  <ListPage name="recordings" path="/api/recordings" opens-at="all" :states="tabsOf(words.FilmingState)" search-for="被检查人、笔录编号"
    :shows="['target', 'state', 'startedAt', 'crew', 'reason', 'percent', 'mismatches', 'files', 'number']"
    :row-path="row => `/inspections/${row.id}`" :empty="{ title: '暂无已封存的笔录', detail: '执法人员在笔录页上传执法记录仪和无人机文件。', from: '/inspections' }">
    <template #filters="{ filter }"><DayRange v-model:from="filter.from" v-model:to="filter.to" /></template>
    <template #above="{ filter }"><FilmedShare :from="filter.from" :to="filter.to" /></template>
  </ListPage>
</template>
