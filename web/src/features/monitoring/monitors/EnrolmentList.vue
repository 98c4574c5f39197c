<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
</script>

<template>
  <ListPage name="logger-enrolments" path="/api/logger-enrolments" :by-division="false" search-for="数采仪编号、MN、来源地址"
    :row-path="row => `/logger-enrolments/${row.id}`"
    :empty="{ title: '暂无入网申请', detail: '2025 版的新数采仪无 MN，连接平台后在此等待审核。自带 MN 而未登记的数采仪在隔离区。' }" />
</template>
