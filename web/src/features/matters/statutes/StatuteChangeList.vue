<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
import EnterChange from './EnterChange.vue'
</script>

<template>
  <ListPage name="statute-changes" path="/api/statute-changes" search-for="法规名称" :by-division="false" :row-path="row => `/statute-changes/${row.id}`"
    opens-at="all" :empty="{ title: '暂无废止或暂停的记录', detail: '法规被废止或暂停适用时，由法制审核登记，另一人核对后生效。' }">
    <template #actions><el-button @click="$router.push('/statutes')">法规全文</el-button><EnterChange /></template>
  </ListPage>
</template>
