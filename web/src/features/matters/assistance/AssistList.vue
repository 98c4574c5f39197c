<script setup lang="ts">
import type { RowOf } from '@/api/served'
import { words } from '@/api/words'
import ListPage from '@/ui/ListPage.vue'
import { tabsOf, type Column } from '@/ui/list/columns'

/** What we asked of other bureaus, and they of us. */
const columns: Column<RowOf<'/api/assist-requests'>>[] = [
  { key: 'target', label: '调查对象', minWidth: 220, sort: true },
  { key: 'state', label: '状态', kind: 'state', words: words.AssistState },
  { key: 'asker', label: '请求单位', minWidth: 190 },
  { key: 'helper', label: '协助单位', minWidth: 190 },
  { key: 'dueOn', label: '期限', kind: 'due', sort: true, done: row => row.state !== 'asked' && row.state !== 'taken' },
  { key: 'number', label: '编号', minWidth: 190, sort: true },
]
</script>

<template>
  <ListPage name="assist-requests" title="协助调查" path="/api/assist-requests" topic="assist-requests" :columns="columns" :states="tabsOf(words.AssistState)"
    :row-path="row => `/assist-requests/${row.id}`" :empty="{ title: '没有协助调查', detail: '需要其他分局或者外地取证的，在线索页上点“请求协查”。' }" />
</template>
