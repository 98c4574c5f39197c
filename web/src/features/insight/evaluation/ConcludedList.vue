<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
</script>

<template>
  <ListPage name="evaluations" path="/api/evaluations" :row-path="row => `/evaluations/${row.id}`" search-for="名称、结论"
    :adds="{ after: 'title', column: { key: 'conclusion', label: '结论', minWidth: 340 } }" :shows="['title', 'state', 'area', 'fromDay', 'toDay']"
    :empty="{ title: '暂无评估结论', detail: '如需作出评估结论，请在“效能评估”中选择地区和期间。', from: '/evaluation' }" />
</template>
