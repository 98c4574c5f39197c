<script setup lang="ts">
import { RouterLink } from 'vue-router'
import ListPage from '@/ui/ListPage.vue'
import RatePeriod from './RatePeriod.vue'

// Every interval of closed days without values, with its cause.
</script>

<template>
  <ListPage name="gaps" path="/api/transmission/gaps" search-for="企业、排放口" :initial="{ from: '', to: '' }"
    :lead="({ total }) => `所选期间有 ${total} 个时段缺少小时数据。点击所在行查看该排放口当月的缺失情况。`"
    :row-path="row => `/outlets/${row.outletId}/gaps?month=${row.from.slice(0, 7)}-01`"
    :shows="['enterpriseName', 'outletName', 'from', 'to', 'hours', 'cause', 'factors', 'divisionName']"
    :empty="{ title: '暂无缺失的时段', detail: '每天日结后，应传而未到达的小时数据按时段在此列出。' }">
    <template #filters="{ filter }"><RatePeriod v-model:from="filter.from" v-model:to="filter.to" /></template>
    <template #cell-outletName="{ row }">
      <RouterLink :to="`/outlets/${row.outletId}/gaps?month=${row.from.slice(0, 7)}-01`">{{ row.outletName }}</RouterLink>
    </template>
  </ListPage>
</template>
