<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'

const empty = { title: '暂无现场发现', detail: '执法人员和网格员在手机上点击“现场发现”记录的问题，联网后在此列出。' }
</script>

<template>
  <ListPage name="sightings" path="/api/sightings" search-for="对象、地点、发现人" :row-path="row => `/sightings/${row.id}`" :empty="empty" />
</template>
