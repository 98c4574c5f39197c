<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
import ChanceBand from './ChanceBand.vue'
import MakeList from './MakeList.vue'
import ReasonList from './ReasonList.vue'
</script>

<template>
  <ListPage name="target-ranks" path="/api/target-ranks" search-for="企业、行业"
    :looks="{ chance: { label: '预计发现问题的概率及区间' }, reasons: { minWidth: 470 } }" :row-path="row => `/sources/${row.id}`"
    :empty="{ title: '暂无可排序的企业', detail: '在产且已登记行业的企业参加排序。' }">
    <template #actions><MakeList /></template>
    <template #above><p class="hint note inset">按未核查的模型命中、本企业和同行业的检查结果估计；核查结论越少，区间越宽。排序仅用于安排检查，不作为违法结论。</p></template>
    <template #cell-chance="{ row }"><ChanceBand :chance="row.chance" /></template>
    <template #cell-reasons="{ row }"><ReasonList :reasons="row.reasons" /></template>
  </ListPage>
</template>
