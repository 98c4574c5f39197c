<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'

// The requests for assistance that this bureau sent to or received from other bureaus.
</script>

<template>
  <ListPage name="assist-requests" path="/api/assist-requests" :row-path="row => `/assist-requests/${row.id}`"
    :shows="['target', 'state', 'asker', 'helper', 'dueOn', 'number']" :empty="{ title: '暂无协助调查', detail: '如需其他分局或外地协助取证，请在线索页点击“请求协查”。', from: '/clues' }" />
</template>
