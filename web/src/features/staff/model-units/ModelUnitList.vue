<script setup lang="ts">
import { useRouter } from 'vue-router'
import type { RowOf } from '@/api/served'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'
import { tabsOf, type Column } from '@/ui/list/columns'

const router = useRouter()
const session = useSession()
const columns: Column<RowOf<'/api/model-units'>>[] = [
  { key: 'organisationName', label: '单位', minWidth: 180, sort: true },
  { key: 'state', label: '状态', kind: 'state', width: 110, words: words.ModelUnitState },
  { key: 'points', label: '评审得分', kind: 'number', sort: true, none: '未评审' },
  { key: 'ownPoints', label: '自评得分', kind: 'number', sort: true },
  { key: 'reviewerName', label: '评审人', none: '未评审' },
  { key: 'appliedAt', label: '申报时间', kind: 'time', sort: true },
  { key: 'acceptedOn', label: '认定日期', kind: 'date', sort: true, none: '未认定' },
  { key: 'withdrawnOn', label: '撤销日期', kind: 'date' },
]
</script>

<template>
  <ListPage name="model-units" title="示范单位" path="/api/model-units" topic="model-units" :columns="columns" :states="tabsOf(words.ModelUnitState)"
    search-for="单位" :row-path="row => `/model-units/${row.id}`"
    :empty="{ title: '还没有单位申报', detail: '执法机构对照评分表自评后申报，由上一级机关逐项评审、认定。' }">
    <template #actions>
      <el-button v-if="session.may('keepStaffFiles')" type="primary" @click="router.push('/model-units/apply')">为本单位申报</el-button>
    </template>
  </ListPage>
</template>
