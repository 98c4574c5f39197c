<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
</script>

<template>
  <ListPage name="statute-texts" path="/api/statute-texts" opens-at="all" search-for="法规名称" :by-division="false"
    :row-path="row => `/statute-texts/${row.id}`"
    :empty="{ title: '尚未导入法规', detail: '由法制审核在“法规全文”页导入，另一人核对后启用。' }">
    <template #actions><el-button @click="$router.push('/statutes')">法规全文</el-button></template>
  </ListPage>
</template>
