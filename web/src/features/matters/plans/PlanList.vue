<script setup lang="ts">
import type { RowOf } from '@/api/served'
import { words } from '@/api/words'
import AskButton from '@/ui/AskButton.vue'
import ListPage from '@/ui/ListPage.vue'
import { tabsOf, type Column } from '@/ui/list/columns'
import { thisYear } from '@/ui/words'

/** 年度现场检查计划. */
const columns: Column<RowOf<'/api/year-plans'>>[] = [
  { key: 'year', label: '年度', minWidth: 120, sort: true, text: row => `${row.year} 年` },
  { key: 'state', label: '状态', kind: 'state', words: words.PlanState },
  { key: 'lines', label: '计划检查', unit: '家', kind: 'number', text: row => row.lines.reduce((all, line) => all + line.quarters.reduce((sum, one) => sum + one,
    0), 0) },
  { key: 'madeByName', label: '编制人', width: 120 },
  { key: 'madeAt', label: '编制时间', kind: 'time', sort: true },
]
</script>

<template>
  <ListPage name="year-plans" title="检查计划" path="/api/year-plans" topic="year-plans" :columns="columns" :states="tabsOf(words.PlanState)"
    :row-path="row => `/year-plans/${row.id}`"
    :empty="{ title: '还没有检查计划', detail: '按在产企业和抽查比例算出每个区县每季度要检查多少家，调整后由局领导批准，检查进展自动对照。' }">
    <template #actions="{ reload }">
      <el-button @click="$router.push('/tasks/matters')">事项目录</el-button>
      <AskButton path="/api/year-plans" word="编制计划" next="按企业档案和抽查比例算出初稿。" duty="dispatchTasks" :given="() => ({ year: thisYear() + 1 })" @done="reload" />
    </template>
  </ListPage>
</template>
