<script setup lang="ts">
import DayRange from '@/ui/DayRange.vue'
import ListPage from '@/ui/ListPage.vue'

// The loggers that stopped reporting, each with the number and duration of its silences.
</script>

<template>
  <ListPage name="silences" path="/api/links/silences" search-for="数采仪、MN、企业" :initial="{ from: '', to: '' }"
    :row-path="row => `/links/${row.id}`" :empty="{ title: '暂无断线', detail: '数采仪超过时限未上报时，在此记录。' }">
    <template #filters="{ filter }"><DayRange v-model:from="filter.from as string" v-model:to="filter.to as string" /></template>
  </ListPage>
</template>
