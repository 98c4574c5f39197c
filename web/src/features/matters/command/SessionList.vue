<script setup lang="ts">
import type { RowOf } from '@/api/served'
import { words } from '@/api/words'
import ListPage from '@/ui/ListPage.vue'
import { tabsOf, type Column } from '@/ui/list/columns'
import ConveneButton from './ConveneButton.vue'

const columns: Column<RowOf<'/api/joint-sessions'>>[] = [
  { key: 'topic', label: '议题', minWidth: 260, sort: true },
  { key: 'state', label: '状态', kind: 'state', width: 116, words: words.JointSessionState },
  { key: 'about', label: '涉及对象', minWidth: 220 },
  { key: 'heldAt', label: '时间', kind: 'time', sort: true },
  { key: 'chair', label: '主持人', width: 96 },
  { key: 'motions', label: '议定事项', kind: 'number', text: row => row.motions.length },
  { key: 'number', label: '编号', minWidth: 180, none: '未编号' },
]
</script>

<template>
  <ListPage name="joint-sessions" title="会商记录" path="/api/joint-sessions" topic="joint-sessions" :columns="columns"
    :states="tabsOf(words.JointSessionState)" search-for="议题、对象、主持人、编号" :row-path="row => `/joint-sessions/${row.id}`"
    :empty="{ title: '还没有会商', detail: '记下谁参加、说了什么、议定了什么；每项议定交到负责人的待办，办理情况回到记录里。' }">
    <template #actions><ConveneButton /></template>
  </ListPage>
</template>
