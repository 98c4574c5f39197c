<script setup lang="ts">
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'
import { byReader } from '@/ui/list/byReader'
import QuestionActs from './QuestionActs.vue'
import { importPath, reportPath } from './permit'

const session = useSession()
const purpose = byReader(
  '导入执行报告后，系统将报告的排放量与自动监测的累计值比对。',
  '如执行报告的排放量低于自动监测的累计值，将在此列出。',
)
</script>

<template>
  <ListPage name="permit-gaps" path="/api/permit-gaps" opens-at="open" search-for="企业、报告期、污染物" :row-path="row => reportPath(row)"
    :empty="{ title: '暂无低于实测的执行报告', detail: purpose, from: '/permit-reports' }">
    <template v-if="session.may('editSources')" #actions><el-button type="primary" @click="$router.push(importPath)">导入执行报告</el-button></template>
    <template #above><p class="hint inset">实测仅累计有效小时。数据差异不等于瞒报，请先要求企业说明计算方法。</p></template>
    <template #bulk="{ rows, reload }"><QuestionActs :rows="rows" @done="reload" /></template>
  </ListPage>
</template>
