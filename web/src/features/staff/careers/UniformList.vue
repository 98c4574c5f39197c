<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
import IssueUniform from './IssueUniform.vue'
</script>

<template>
  <ListPage name="uniforms" path="/api/uniforms" search-for="姓名、品种" :row-path="row => `/people/${row.personId}#uniforms`"
    :looks="{ pieces: { text: row => `${row.pieces} ${row.unit}` } }" :empty="{ title: '暂无配发记录', detail: '登记配发后，数量和换发日期按气候区计算，到期记录在此列出。' }">
    <template #filters="{ filter }">
      <el-tag v-if="filter.person" closable @close="filter.person = undefined">按人员筛选</el-tag>
    </template>
    <template #actions="{ reload }"><IssueUniform @done="reload" /></template>
  </ListPage>
</template>
