<script setup lang="ts">
import RequestButton from '@/ui/RequestButton.vue'
import ListPage from '@/ui/ListPage.vue'

// Papers that enterprises are asked for.
</script>

<template>
  <ListPage name="material-requests" path="/api/material-requests" :row-path="row => `/material-requests/${row.id}`"
    :shows="['what', 'enterpriseName', 'state', 'dueOn', 'askedBy', 'givenAt']" :empty="{ title: '暂无待提交的材料', detail: '生态环境部门需要查阅台账、单据时在此列出，由企业上传。' }">
    <template #actions="{ reload }"><RequestButton path="/api/material-requests" word="调取材料" next="进入企业的待办。" permission="checkOrders"
      @done="reload" /></template>
  </ListPage>
</template>
