<script setup lang="ts">
import { RouterLink } from 'vue-router'
import ListPage from '@/ui/ListPage.vue'

// The gateway's automatic requests to loggers for missing data, and the data received.
</script>

<template>
  <ListPage name="backfill" path="/api/backfill" search-for="数采仪、MN" :row-path="row => `/links/${row.monitorId}`"
    :shows="['name', 'enterpriseName', 'kind', 'result', 'from', 'to', 'periods', 'got', 'turn', 'askedAt', 'outcome']"
    :empty="{ title: '暂无补数请求', detail: '在线的数采仪缺小时、分钟或日数据时，系统自动请求补传；未补到时，6小时和24小时后再次请求。停产、停用期间不请求。' }">
    <template #cell-name="{ row }"><RouterLink :to="`/links/${row.monitorId}`">{{ row.name }}</RouterLink></template>
  </ListPage>
</template>
