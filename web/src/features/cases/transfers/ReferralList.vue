<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
</script>

<template>
  <ListPage name="referrals" path="/api/referrals" :row-path="row => `/referrals/${row.id}`"
    :empty="{ title: '暂无移送其他机关的案件', detail: '如不属于本机关管辖，在案件页上点击“移送其他机关”。', from: '/cases' }" />
</template>
