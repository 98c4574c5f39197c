<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
</script>

<template>
  <ListPage name="daily-fines" path="/api/daily-fines" :row-path="row => `/cases/${row.id}`" search-for="案由、文号" :states="[]"
    :empty="{ title: '暂无按日连续处罚', detail: '如责令改正后复查发现拒不改正，由承办人在原案件页点击“提请按日连续处罚”。', from: '/cases' }" />
</template>
