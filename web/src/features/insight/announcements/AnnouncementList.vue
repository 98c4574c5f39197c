<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
</script>

<template>
  <ListPage name="announcements" path="/api/announcements" :row-path="row => `/announcements/${row.id}`" search-for="标题、正文"
    :empty="{ title: '暂无公告', detail: '听证公告和送达公告在案件页面的“公示”中发布，到期自动撤下。', from: '/cases' }" />
</template>
