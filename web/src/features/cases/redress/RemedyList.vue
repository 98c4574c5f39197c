<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
</script>

<template>
  <ListPage name="remedies" path="/api/remedies" search-for="文号、当事人、案号" :row-path="row => `/remedies/${row.id}`"
    :empty="{ title: '暂无复议、诉讼', detail: '收到答复或应诉通知后，由法制人员在案件中登记。', from: '/cases' }" />
</template>
