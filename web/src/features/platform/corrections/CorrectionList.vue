<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'

const empty = { title: '暂无更正或撤回', detail: '发现登记有误时，打开该事项，点击右上角的“更正或撤回”。' }
</script>

<template>
  <ListPage name="corrections" path="/api/corrections" search-for="编号、对象、申请人" :row-path="row => `/corrections/${row.id}`"
    :empty="empty" />
</template>
