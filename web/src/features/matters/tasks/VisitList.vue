<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'

// 涉企检查频次: how often each enterprise was visited this year, against its cap.
</script>

<template>
  <ListPage name="visits" path="/api/visits" by-division row-key="enterpriseId" :row-path="row => `/sources/${row.enterpriseId}`"
    :shows="['enterpriseName', 'done', 'made', 'cap', 'byClue', 'lastOn', 'nextOn']"
    :empty="{ title: '今年尚未检查', detail: '派发检查任务后，每家企业的次数在此累计；达到上限后，须经批准方可再次派发。', from: '/tasks' }" />
</template>
