<script setup lang="ts">
import { useRouter } from 'vue-router'
import { get } from '@/api/client'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'
import type { Column } from '@/ui/list/columns'
import { useLoad } from '@/ui/useLoad'
import ClueCard from './ClueCard.vue'
import { clueStates, clueTabs, type ClueRow } from './clue'

const router = useRouter()
const session = useSession()
const sources = useLoad(() => get('/api/clues/sources'))

const columns: Column<ClueRow>[] = [
  { key: 'target', label: '被反映对象', minWidth: 220, sort: true },
  { key: 'state', label: '状态', kind: 'state', width: 100, words: clueStates },
  { key: 'priority', label: '优先级', kind: 'state', width: 96, words: words.TaskPriority, sort: true },
  { key: 'content', label: '事项', minWidth: 240 },
  { key: 'filingDue', label: '立案期限', kind: 'due', width: 170, sort: true },
  { key: 'source', label: '来源', minWidth: 190 },
  { key: 'registeredAt', label: '登记时间', kind: 'time', width: 124, sort: true },
  { key: 'elementName', label: '要素', width: 80 },
  { key: 'number', label: '线索编号', minWidth: 190, sort: true },
  { key: 'orderNumber', label: '督办单', minWidth: 170, none: '无', hidden: true },
  { key: 'place', label: '地点', minWidth: 200, hidden: true },
  { key: 'registeredByName', label: '登记人', width: 110, hidden: true },
  { key: 'handlerName', label: '承办机构', minWidth: 150, none: '未指定', hidden: true },
]
</script>

<template>
  <ListPage name="clues" title="线索" path="/api/clues" :columns="columns" :states="clueTabs" search-for="对象、编号、事项、督办单号" topic="clues" sort="-registeredAt"
    :initial="{ element: '', source: '', overdue: '' }" :row-path="row => `/clues/${row.id}`" :row-title="row => row.number"
    :empty="{ title: '还没有线索', detail: '督办核实为超标、逾期未反馈时，系统会自动登记线索；其他来源的线索可点“登记线索”。' }">
    <template #filters="{ filter }">
      <el-select v-model="filter.source" clearable placeholder="全部来源" aria-label="来源">
        <el-option v-for="one in sources.data.value?.sources ?? []" :key="one.code" :value="one.code" :label="one.name" />
      </el-select>
      <el-select v-model="filter.element" clearable placeholder="全部要素" aria-label="环境要素">
        <el-option v-for="one in sources.data.value?.elements ?? []" :key="one.code" :value="one.code" :label="one.name" />
      </el-select>
      <el-checkbox :model-value="filter.overdue === 'true'" label="只看逾期" @change="on => { filter.overdue = on ? 'true' : '' }" />
    </template>
    <template #actions>
      <el-button v-if="session.may('readCases')" @click="router.push('/assist-requests')">协助调查</el-button>
      <el-button @click="router.push('/clues/ledger')">线索台账</el-button>
      <el-button v-if="session.may('registerClues')" type="primary" @click="router.push('/clues/new')">登记线索</el-button>
    </template>
    <template #drawer="{ row, close }"><ClueCard :id="row.id" @leave="close" /></template>
  </ListPage>
</template>
