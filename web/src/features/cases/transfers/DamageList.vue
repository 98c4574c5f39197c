<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
</script>

<template>
  <ListPage name="damage-claims" path="/api/damage-claims" :row-path="row => `/damage-claims/${row.id}`"
    :empty="{ title: '暂无损害赔偿线索', detail: '如案件造成生态环境损害，在案件页上点击“登记损害赔偿线索”。', from: '/cases' }" />
</template>
