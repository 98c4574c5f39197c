<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
import OrderButton from './OrderButton.vue'
</script>

<template>
  <ListPage name="training-orders" path="/api/training-orders" search-for="课程、单位" :row-path="row => `/training-orders/${row.id}`"
    :empty="{ title: '暂无点单', detail: '各单位按需要点单：负责人选择课程并填写人数，开设课程的单位汇总后开班。' }">
    <template #actions><OrderButton /></template>
  </ListPage>
</template>
