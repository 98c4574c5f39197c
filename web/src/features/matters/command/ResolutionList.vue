<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
</script>

<template>
  <ListPage name="resolutions" path="/api/resolutions" search-for="事项、负责人、议题" :row-path="row => `/resolutions/${row.id}`"
    :empty="{ title: '暂无议定事项', detail: '会商形成记录后，在此跟踪各项议定事项的完成情况。', from: '/joint-sessions' }" />
</template>
