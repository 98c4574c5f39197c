<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
</script>

<template>
  <ListPage name="credit-batches" path="/api/credit-batches" :row-path="row => `/credit-batches/${row.id}`" search-for="平台、机关、回执"
    :empty="{ title: '暂无待报送的决定', detail: '处罚决定公开后自动列入批次；报送期限从作出决定之日起算，请先办理待公开的决定。', from: '/publication' }" />
</template>
