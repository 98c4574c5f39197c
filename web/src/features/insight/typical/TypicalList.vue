<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
import PublicityLinks from '../publication/PublicityLinks.vue'
</script>

<template>
  <ListPage name="typical-cases" title="典型案例" path="/api/typical-cases" :row-path="row => `/typical-cases/${row.id}`" search-for="标题、文号"
    :empty="{ title: '没有典型案例', detail: '在“处罚公示”的“决定公开”中打开一份决定，选“编为典型案例”。' }">
    <template #above><PublicityLinks here="/typical-cases" /></template>
  </ListPage>
</template>
