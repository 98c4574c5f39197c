<script setup lang="ts">
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'
import QuestionActs from './QuestionActs.vue'

const session = useSession()
</script>

<template>
  <ListPage name="permit-missing" path="/api/permit-missing" search-for="企业、行业" :row-path="row => `/permits/${row.enterpriseId}`"
    :empty="{ title: '暂无待核实的单位', detail: '行业在排污许可分类管理名录内、档案中无有效许可证的单位在此列出。' }">
    <template v-if="session.may('editSources')" #actions>
      <el-button @click="$router.push('/sources/import?kind=entry-permit')">导入许可证</el-button>
    </template>
    <template #above><p class="hint inset">档案中无许可证不等于无证排污。已持证或登记的单位，补录档案后不再列出；持证范围摘自名录，以原文为准。</p></template>
    <template #bulk="{ rows, reload }"><QuestionActs :rows="rows" @done="reload" /></template>
  </ListPage>
</template>
