<script setup lang="ts">
import RequestButton from '@/ui/RequestButton.vue'
import ListPage from '@/ui/ListPage.vue'

// List of measures against enterprises that other authorities are asked to take.
</script>

<template>
  <ListPage name="linked-measures" path="/api/linked-measures" by-division :row-path="row => `/linked-measures/${row.id}`"
    :looks="{ until: { label: '执行到' } }" :empty="{ title: '暂无联动措施', detail: '需要供电、供水、银行等单位配合执行决定时，在此提请并跟踪到解除。' }">
    <template #actions="{ reload }"><RequestButton path="/api/linked-measures" word="提请联动" next="对方答复后登记执行。" permission="executeDecisions"
      @done="reload" /></template>
  </ListPage>
</template>
