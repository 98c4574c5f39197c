<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
</script>

<template>
  <ListPage name="countersignatures" path="/api/countersignatures" search-for="文书、文号、人员" :row-path="row => `/countersignatures/${row.id}`"
    :empty="{ title: '暂无文书签名', detail: '启用电子印章后，检查审批表、调查报告和集体讨论笔录将送交须签名的人员。' }" />
</template>
