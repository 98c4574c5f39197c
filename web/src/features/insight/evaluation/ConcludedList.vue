<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
</script>

<template>
  <ListPage name="evaluations" path="/api/evaluations" :row-path="row => `/evaluations/${row.id}`" search-for="名称、结论"
    :empty="{ title: '暂无评估结论', detail: '在“效能评估”中选择地区和期间后作出。', from: '/evaluation' }" />
</template>
