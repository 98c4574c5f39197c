<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
</script>

<template>
  <ListPage name="typical-cases" path="/api/typical-cases" opens-at="all" :row-path="row => `/typical-cases/${row.id}`" search-for="标题、文号"
    :empty="{ title: '暂无典型案例', detail: '在“处罚公示”中打开一份决定，选择“编为典型案例”。', from: '/publication' }" />
</template>
