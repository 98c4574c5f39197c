<script setup lang="ts">
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'
import { byReader } from '@/ui/list/byReader'
import { importPath, reportPath } from './permit'

const session = useSession()
const purpose = byReader(
  '导入报告中的“实际排放量”表，或在企业的排污许可页录入。',
  '此处列出本单位执行报告中的实际排放量。',
)
</script>

<template>
  <ListPage name="permit-reports" path="/api/permit-reports" search-for="企业、报告期、污染物" :row-path="row => reportPath(row)"
    :lead="({ total }) => `已录入 ${total} 项执行报告排放量。点击所在行查看执行报告；待核实的问题列在本页下方。`"
    :empty="{ title: '暂无执行报告', detail: purpose }">
    <template v-if="session.may('editSources')" #actions><el-button type="primary" @click="$router.push(importPath)">导入执行报告</el-button></template>
  </ListPage>
</template>
