<script setup lang="ts">
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'
import QuestionActs from './QuestionActs.vue'

const session = useSession()
</script>

<template>
  <ListPage name="permit-missing" path="/api/permit-missing" search-for="企业、行业" :row-path="row => `/permits/${row.enterpriseId}`"
    :empty="{ title: '暂无要核实的单位', detail: '行业在排污许可分类管理名录内、档案里却没有有效许可证的单位列在这里。' }">
    <template v-if="session.may('editSources')" #actions>
      <el-button @click="$router.push('/sources/import?kind=entry-permit')">导入许可证</el-button>
    </template>
    <template #above><p class="hint inset">档案里没有，不等于无证排污。已经持证或者登记的，补进档案就不再列出；持证范围是名录的摘要，以原文为准。</p></template>
    <template #bulk="{ rows, reload }"><QuestionActs :rows="rows" @done="reload" /></template>
  </ListPage>
</template>
