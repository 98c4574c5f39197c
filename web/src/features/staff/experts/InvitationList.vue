<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
</script>

<template>
  <ListPage name="expert-invitations" path="/api/expert-invitations" search-for="案件、专家、问题"
    :row-path="row => `/expert-invitations/${row.id}`" :empty="{ title: '尚未邀请专家', detail: '打开案件或任务，在“专家意见”中邀请专家库中的专家或律师。', from: '/cases' }">
    <template #filters="{ filter }"><el-tag v-if="filter.expertId" closable @close="filter.expertId = undefined">按专家筛选</el-tag></template>
  </ListPage>
</template>
