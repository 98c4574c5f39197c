<script setup lang="ts">
import { ref } from 'vue'
import type { RowOf } from '@/api/served'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'
import { tabsOf, type Column } from '@/ui/list/columns'
import AskCounties from './AskCounties.vue'

const session = useSession()
const asking = ref(false)
const columns: Column<RowOf<'/api/canvasses'>>[] = [
  { key: 'title', label: '调度表', minWidth: 280, sort: true },
  { key: 'number', label: '编号', width: 150 },
  { key: 'state', label: '状态', kind: 'state', words: words.CanvassState },
  { key: 'dueAt', label: '填报期限', kind: 'due', sort: true },
  { key: 'fromDay', label: '统计起', kind: 'date' },
  { key: 'toDay', label: '统计止', kind: 'date' },
  { key: 'askerName', label: '下发人', width: 90 },
  { key: 'askedAt', label: '下发时间', kind: 'time', sort: true },
]
</script>

<template>
  <ListPage name="canvasses" title="调度表" path="/api/canvasses" topic="canvasses" :columns="columns" :states="tabsOf(words.CanvassState)" :by-division="false"
    :row-path="row => `/canvasses/${row.id}`" :empty="{ title: '还没有调度表', detail: '市里定好要问的列，系统已有的数先替各区县填好，区县确认或者更正，答复自动汇总。' }">
    <template #actions>
      <el-button v-if="session.may('dispatchTasks') && session.post?.division.endsWith('00')" type="primary" @click="asking = true">下发调度表</el-button>
    </template>
  </ListPage>
  <AskCounties v-if="asking" v-model:open="asking" />
</template>
