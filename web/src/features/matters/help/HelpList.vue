<script setup lang="ts">
import RequestButton from '@/ui/RequestButton.vue'
import ListPage from '@/ui/ListPage.vue'

// Questions of enterprises, answered in writing or on site.
</script>

<template>
  <ListPage name="help-requests" path="/api/help-requests" by-division :row-path="row => `/help-requests/${row.id}`"
    :empty="{ title: '暂无咨询', detail: '企业如对环保要求有疑问，可在此咨询或预约上门帮扶，5 个工作日内答复。' }">
    <template #actions="{ reload }">
      <RequestButton path="/api/help-requests/own" word="提出咨询" title="提出咨询或预约帮扶" next="生态环境部门 5 个工作日内答复或约定上门日期。" permission="answerOrders"
        @done="reload" />
    </template>
  </ListPage>
</template>
