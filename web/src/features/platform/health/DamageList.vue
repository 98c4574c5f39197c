<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
</script>

<template>
  <ListPage name="damaged-blocks" path="/api/damaged-blocks" :by-division="false" search-for="报文块、数采仪、月份"
    :row-path="row => `/damaged-blocks/${row.id}`"
    :empty="{ title: '未发现损坏', detail: '系统每小时巡检一部分原始报文和归档的小时数据，无法读取的数据在此记录，其余数据照常处理。' }" />
</template>
