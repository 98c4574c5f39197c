<script setup lang="ts">
import DayRange from '@/ui/DayRange.vue'
import ListPage from '@/ui/ListPage.vue'
</script>

<template>
  <ListPage name="file-reviews" path="/api/file-reviews" :row-path="row => `/file-reviews/${row.id}`" search-for="案由、文号、批次号"
    :empty="{ title: '暂无抽中的案卷', detail: '发起评查后，从已结案的案卷中随机抽取，抽中的案卷在此评分。', from: '/review-rounds' }">
    <template #filters="{ filter }">
      <DayRange v-model:from="filter.from" v-model:to="filter.to" />
      <el-tag v-if="filter.round" closable @close="filter.round = ''">按批次筛选</el-tag>
    </template>
  </ListPage>
</template>
