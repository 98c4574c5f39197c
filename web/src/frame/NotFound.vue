<script setup lang="ts">
import EmptyState from '@/ui/EmptyState.vue'
</script>

<template>
  <EmptyState kind="not-found" title="页面不存在" detail="地址可能已改变或输入有误。可从左侧菜单进入，或按 Ctrl+K 搜索。" code="page-not-found" />
</template>
