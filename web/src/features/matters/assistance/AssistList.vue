<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'

// The requests for assistance that this bureau sent to or received from other bureaus.
</script>

<template>
  <ListPage name="assist-requests" path="/api/assist-requests" :row-path="row => `/assist-requests/${row.id}`"
    :shows="['target', 'state', 'asker', 'helper', 'dueOn', 'number']" :empty="{ title: '没有协助调查', detail: '需要其他分局或者外地取证的，在线索页上点“请求协查”。', from: '/clues' }" />
</template>
