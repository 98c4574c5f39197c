<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
import EnterOfficial from './EnterOfficial.vue'
</script>

<template>
  <ListPage name="official-forecasts" path="/api/official-forecasts" opens-at="all" :row-path="row => `/official-forecasts/${row.id}`"
    search-for="地区、发布单位" :empty="{ title: '暂无正式预报', detail: '录入或导入省级下发的、与气象部门会商的空气质量预报。' }">
    <template #actions="{ reload }"><EnterOfficial @done="reload" /></template>
    <template #foot><p class="hint">同一地区同一天有多期预报时，以发布时间最晚的一期为准。</p></template>
  </ListPage>
</template>
