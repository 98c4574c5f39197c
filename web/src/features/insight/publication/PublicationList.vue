<script setup lang="ts">
import DeadlineTag from '@/ui/DeadlineTag.vue'
import ListPage from '@/ui/ListPage.vue'
import { dueOf } from './publication'
</script>

<template>
  <ListPage name="publications" path="/api/publications" :row-path="row => `/publication/${row.id}`" search-for="案由、文号"
    :looks="{ dueOn: { label: '公开或撤回期限', minWidth: 170 } }" :empty="{ title: '暂无待公开的决定', detail: '作出处罚决定后，系统自动准备脱敏文本，请在公开期限内核对公开。' }">
    <template #cell-dueOn="{ row }"><DeadlineTag v-bind="dueOf(row)" :provisional="row.provisional" dated /></template>
  </ListPage>
</template>
