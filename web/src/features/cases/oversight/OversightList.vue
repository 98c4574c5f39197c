<script setup lang="ts">
import type { RowOf } from '@/api/served'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'
import { tabsOf, type Column } from '@/ui/list/columns'
import PlanOversight from './PlanOversight.vue'

const session = useSession()
const columns: Column<RowOf<'/api/oversights'>>[] = [
  { key: 'number', label: '编号', minWidth: 150, sort: true },
  { key: 'state', label: '状态', kind: 'state', words: words.OversightState },
  { key: 'kind', label: '种类', width: 96, words: words.OversightKind },
  { key: 'organisationName', label: '被稽查单位', minWidth: 130, sort: true },
  { key: 'subject', label: '稽查事项', minWidth: 200 },
  { key: 'team', label: '稽查组', minWidth: 130, text: row => row.team.map(member => member.name).join('、') },
  { key: 'findings', label: '记录问题', unit: '个', kind: 'number' },
  { key: 'unmended', label: '未了结', unit: '个', kind: 'number' },
  { key: 'finishBy', label: '计划完成', kind: 'date', sort: true },
]
</script>

<template>
  <ListPage name="oversights" title="执法稽查" path="/api/oversights" topic="oversights" :columns="columns" :states="tabsOf(words.OversightState)"
    search-for="编号、单位、事项" :row-path="row => `/oversights/${row.id}`"
    :empty="{ title: '还没有执法稽查', detail: '上级机关制定计划，抽取下级单位的案件和检查，下达稽查意见书，验收整改。' }">
    <template #actions><PlanOversight v-if="session.may('scoreFiles')" /></template>
  </ListPage>
</template>
