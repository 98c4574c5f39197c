<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
</script>

<template>
  <ListPage name="archive-transfers" path="/api/archive-transfers" search-for="清单编号、接收单位、回执编号"
    :row-path="row => `/archive-transfers/${row.id}`" :empty="{ title: '暂无移交', detail: '在“案卷归档”中勾选待移交的案卷，点击“移交”。', from: '/case-volumes' }" />
</template>
