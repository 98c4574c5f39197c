<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
</script>

<template>
  <ListPage name="credit-repairs" path="/api/credit-repairs" :row-path="row => `/credit-repairs/${row.id}`" search-for="申请人、文号"
    :empty="{ title: '暂无信用修复申请', detail: '企业在本企业账号中申请；书面申请在该决定的公开页面登记。' }" />
</template>
