<script setup lang="ts">
import RequestButton from '@/ui/RequestButton.vue'
import ListPage from '@/ui/ListPage.vue'
import { thisYear } from '@/ui/format'
</script>

<template>
  <ListPage name="monitoring-plans" path="/api/monitoring-plans" search-for="区县" :row-path="row => `/monitoring-plans/${row.id}`"
    :looks="{ year: { kind: 'text', text: row => `${row.year}年` } }" :empty="{ title: '暂无年度监测方案', detail: '每个区县每年一份，载明点位、项目和频次；完成情况按到达的数据自动统计。' }">
    <template #actions>
      <RequestButton path="/api/monitoring-plans" word="编制方案" permission="writeReports" :initial="() => ({ year: thisYear() })" opens="/monitoring-plans" />
    </template>
  </ListPage>
</template>
