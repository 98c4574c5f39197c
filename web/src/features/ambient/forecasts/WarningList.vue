<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
</script>

<template>
  <ListPage name="forecast-warnings" path="/api/forecast-warnings" :row-path="row => `/forecast-warnings/${row.id}`" search-for="地区"
    :empty="{ title: '暂无提醒', detail: '正式预报达到重污染天气预警条件时，在此和待办中提醒。' }" />
</template>
