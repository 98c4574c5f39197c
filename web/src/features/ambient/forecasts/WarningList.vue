<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
</script>

<template>
  <ListPage name="forecast-warnings" path="/api/forecast-warnings" :row-path="row => `/forecast-warnings/${row.id}`" search-for="地区"
    :empty="{ title: '没有提醒', detail: '正式预报达到重污染天气预警条件时，在这里和待办中提醒。' }" />
</template>
