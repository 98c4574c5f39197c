<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
</script>

<template>
  <ListPage name="special-cases" path="/api/special-cases" :row-path="row => `/special-cases/${row.id}`"
    :looks="{ tasks: { text: row => `${row.tasks.length} 项中完成 ${row.tasks.filter(task => task.doneOn).length} 项` } }"
    :empty="{ title: '暂无专案', detail: '局领导在案件页上成立专案组。保密专案仅成员可见。', from: '/cases' }" />
</template>
