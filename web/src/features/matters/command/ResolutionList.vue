<script setup lang="ts">
import type { RowOf } from '@/api/served'
import { words } from '@/api/words'
import ListPage from '@/ui/ListPage.vue'
import { tabsOf, type Column } from '@/ui/list/columns'

const columns: Column<RowOf<'/api/resolutions'>>[] = [
  { key: 'text', label: '议定事项', minWidth: 320 },
  { key: 'state', label: '状态', kind: 'state', words: words.ResolutionState },
  { key: 'owner', label: '负责人', minWidth: 170, sort: true },
  { key: 'dueOn', label: '完成期限', kind: 'due', sort: true },
  { key: 'topic', label: '会商议题', minWidth: 240, sort: true },
  { key: 'givenAt', label: '交办时间', kind: 'time', sort: true },
]
</script>

<template>
  <ListPage name="resolutions" title="议定事项" path="/api/resolutions" topic="resolutions" :columns="columns" :states="tabsOf(words.ResolutionState)"
    search-for="事项、负责人、议题" :row-path="row => `/resolutions/${row.id}`"
    :empty="{ title: '还没有议定事项', detail: '会商形成记录后，每项议定在这里跟踪到完成。' }" />
</template>
