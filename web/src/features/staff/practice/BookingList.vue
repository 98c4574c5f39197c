<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
</script>

<template>
  <ListPage name="base-bookings" path="/api/base-bookings" search-for="基地、单位" :row-path="row => `/base-bookings/${row.id}`"
    :empty="{ title: '暂无预约', detail: '单位负责人在“实训基地”中点击有名额的时段即可预约。', from: '/training-bases' }" />
</template>
