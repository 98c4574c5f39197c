<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
</script>

<template>
  <ListPage name="factor-tests" path="/api/factor-tests" search-for="企业、排放口、因子" :row-title="row => `${row.outletName} ${row.factorName}`"
    :shows="['enterpriseName', 'outletName', 'factorName', 'sight', 'smallestFall', 'advice', 'at']" :looks="{ advice: { minWidth: 280 } }"
    :empty="{ title: '暂无因子', detail: '有自动监测数据的排放口每月自动测试一次，导入历史数据后也会测试。' }">
    <template #above>
      <p class="hint note inset">系统将各排放口最近三个月的数据模拟调低后重新核查，测试降幅达到多少才会形成线索。对无法识别的因子，没有线索不代表没有问题。请勿向企业透露。</p>
    </template>
    <template #drawer="{ row }">
      <div class="card-in">
        <p>{{ row.advice }}</p>
        <p class="in-row-wide gap-around">
          <RouterLink :to="`/readings?outlet=${row.outletId}`">查看监测数据</RouterLink>
          <RouterLink :to="`/sources/${row.enterpriseId}`">打开企业档案</RouterLink>
        </p>
      </div>
    </template>
  </ListPage>
</template>
