<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
import ChanceBand from './ChanceBand.vue'
import MakeList from './MakeList.vue'
import ReasonList from './ReasonList.vue'
</script>

<template>
  <ListPage name="target-ranks" path="/api/target-ranks" search-for="企业、行业"
    :lead="({ counts }) => `${counts.free ?? 0} 家企业可列入检查名单。按模型命中和以往检查结果估计发现问题的概率，核查结论越少，区间越宽。排序不作为违法结论。`"
    :looks="{ chance: { label: '预计发现问题的概率及区间' }, reasons: { minWidth: 470 } }" :row-path="row => `/sources/${row.id}`"
    :empty="{ title: '暂无可排序的企业', detail: '在产且已登记行业的企业参加排序。' }">
    <template #actions><MakeList /></template>
    <template #cell-chance="{ row }"><ChanceBand :chance="row.chance" /></template>
    <template #cell-reasons="{ row }"><ReasonList :reasons="row.reasons" /></template>
  </ListPage>
</template>
