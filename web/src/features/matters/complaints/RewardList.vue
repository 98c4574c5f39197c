<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'

// Rewards for complaints that proved true.
</script>

<template>
  <ListPage name="rewards" path="/api/rewards" by-division :row-path="row => `/rewards/${row.id}`"
    :shows="['complaintNumber', 'amount', 'state', 'working', 'proposedByName', 'proposedAt', 'claimBy']"
    :empty="{ title: '暂无奖励', detail: '举报查实后，在举报件中提出奖励；批准后，举报人凭领取码领取。', from: '/complaints' }" />
</template>
