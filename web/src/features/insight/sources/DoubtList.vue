<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
</script>

<template>
  <ListPage name="doubts" path="/api/doubts" search-for="企业、数据、质疑" :row-path="row => `/doubts/${row.id}`"
    :empty="{ title: '暂无公众质疑', detail: '公众在企业公开页面上点击“数据纠错”后，质疑在此列出，由监测和监管人员答复。' }" />
</template>
