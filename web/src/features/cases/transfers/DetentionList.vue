<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
</script>

<template>
  <ListPage name="detention-transfers" path="/api/detention-transfers" :row-path="row => `/detention-transfers/${row.id}`"
    :shows="['partyName', 'state', 'basis', 'recipient', 'dueAt', 'number']"
    :empty="{ title: '暂无行政拘留移送', detail: '移送由生态环境部门的承办人在案件页上提请，送出后公安机关方可查看。', from: '/cases' }" />
</template>
