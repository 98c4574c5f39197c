<script setup lang="ts">
import type { RowOf } from '@/api/served'
import { words } from '@/api/words'
import { tabsOf, type Column } from '@/ui/list/columns'
import ListPage from '@/ui/ListPage.vue'

const columns: Column<RowOf<'/api/expert-invitations'>>[] = [
  { key: 'matter', label: '案件或任务', minWidth: 300 },
  { key: 'expertName', label: '专家', sort: true },
  { key: 'expertUnit', label: '单位', minWidth: 150 },
  { key: 'state', label: '状态', kind: 'state', words: words.InvitationState },
  { key: 'inviterName', label: '邀请人' },
  { key: 'invitedAt', label: '邀请时间', kind: 'time', sort: true },
  { key: 'dueAt', label: '希望答复', kind: 'due', sort: true },
  { key: 'givenAt', label: '出意见', kind: 'time' },
]
</script>

<template>
  <ListPage name="expert-invitations" title="专家咨询" path="/api/expert-invitations" topic="expert-invitations" :columns="columns"
    :states="tabsOf(words.InvitationState)" search-for="案件、专家、问题" :row-path="row => `/expert-invitations/${row.id}`"
    :empty="{ title: '还没有邀请过专家', detail: '打开案件或任务，在“专家意见”中邀请专家库里的专家或律师。' }">
    <template #filters="{ filter }"><el-tag v-if="filter.expertId" closable @close="filter.expertId = undefined">只看一位专家</el-tag></template>
  </ListPage>
</template>
