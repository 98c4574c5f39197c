<script setup lang="ts">
import type { RowOf } from '@/api/served'
import { words } from '@/api/words'
import AskButton from '@/ui/AskButton.vue'
import ListPage from '@/ui/ListPage.vue'
import { tabsOf, type Column } from '@/ui/list/columns'

/** Who leads what, by when, and how far it is. */
const columns: Column<RowOf<'/api/duties'>>[] = [
  { key: 'task', label: '任务', minWidth: 240, sort: true },
  { key: 'lead', label: '牵头单位', minWidth: 140, sort: true },
  { key: 'support', label: '配合单位', minWidth: 180, none: '无' },
  { key: 'percent', label: '完成', unit: '%', kind: 'number', sort: true },
  { key: 'state', label: '状态', kind: 'state', words: words.DutyState },
  { key: 'dueOn', label: '期限', kind: 'due', sort: true, done: row => row.state !== 'running' },
  { key: 'goal', label: '目标', minWidth: 180, none: '无', sort: true },
  { key: 'list', label: '清单', minWidth: 200, sort: true },
]
</script>

<template>
  <ListPage name="duties" title="责任清单" path="/api/duties" topic="duties" sort="place" :columns="columns" :states="tabsOf(words.DutyState)"
    :row-path="row => `/duties/${row.id}`"
    :empty="{ title: '还没有责任清单', detail: '从公开的重点任务清单开始，或者粘贴自己的清单；每项有牵头单位、期限和佐证材料。' }">
    <template #actions="{ reload }">
      <el-button @click="$router.push('/duties/tree')">按目标看</el-button>
      <AskButton path="/api/duties" word="建立清单" next="每项任务进入牵头单位的待办。" duty="triageClues" @done="reload" />
    </template>
  </ListPage>
</template>
