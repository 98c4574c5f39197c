<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
import RequestButton from '@/ui/RequestButton.vue'
</script>

<template>
  <ListPage name="dust-periods" path="/api/dust-periods" opens-at="all" search-for="地区、依据" :row-path="row => `/dust-periods/${row.id}`"
    :empty="{ title: '暂无沙尘天气', detail: '登记经认定的沙尘天气后，相应日期的颗粒物不计入排名和考核。上级登记的沙尘天气列在区县排名的说明中。' }">
    <template #actions="{ reload }">
      <RequestButton path="/api/dust-periods" word="登记沙尘天气" verb="登记并扣除" permission="reviewData" next="扣除PM10和PM2.5，优良天数不变；可撤销。"
        :overrides="{ division: { kind: 'division' } }" @done="reload" />
    </template>
  </ListPage>
</template>
