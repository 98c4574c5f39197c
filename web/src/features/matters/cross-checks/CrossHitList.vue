<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
</script>

<template>
  <ListPage name="cross-hits" path="/api/cross-hits" search-for="对象、比对项目或编号" :row-path="row => `/cross-checks?hit=${row.id}`"
    :empty="{ title: '暂无碰撞结果', detail: '导入其他系统的表格后，相互不符的记录在此列出。', from: '/cross-checks/import' }" />
</template>
