<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
import ListLead from '@/ui/list/ListLead.vue'
</script>

<template>
  <ListPage name="logger-enrolments" path="/api/logger-enrolments" :by-division="false" search-for="数采仪编号、MN、来源地址"
    :row-path="row => `/logger-enrolments/${row.id}`"
    :empty="{ title: '暂无入网申请', from: '/monitors/new',
      detail: '新装的数采仪（HJ 212-2025）首次连接本平台时自动在此申请，审核通过后获得设备编号（MN）。已有编号的数采仪无需申请，请直接登记。' }">
    <template #above="{ counts }">
      <ListLead v-if="counts?.waiting" :says="`${counts.waiting} 台数采仪等待入网审核。`">
        已有设备编号的数采仪无需申请，请直接<RouterLink to="/monitors/new">登记数采仪</RouterLink>；未登记即上报的数据暂存在<RouterLink to="/quarantine">隔离区</RouterLink>。
      </ListLead>
    </template>
  </ListPage>
</template>
