<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
import ConveneButton from './ConveneButton.vue'
</script>

<template>
  <ListPage name="joint-sessions" path="/api/joint-sessions" search-for="议题、对象、主持人、编号" :row-path="row => `/joint-sessions/${row.id}`"
    :empty="{ title: '暂无会商', detail: '记录参加人员、发言和议定事项；议定事项列入负责人的待办，办理情况自动汇入记录。' }">
    <template #actions><ConveneButton /></template>
  </ListPage>
</template>
