<script setup lang="ts">
import RequestButton from '@/ui/RequestButton.vue'
import DayRange from '@/ui/DayRange.vue'
import ListPage from '@/ui/ListPage.vue'
import { shortText, spanText, toMillis } from '@/ui/format'
</script>

<template>
  <ListPage name="outages" path="/api/outages" :by-division="false" :initial="{ from: '', to: '' }" :row-path="row => `/outages/${row.id}`"
    search-for="说明" :shows="['since', 'endedAt', 'lasted', 'cause', 'state', 'note']"
    :looks="{
      since: { kind: 'text', minWidth: 160, text: row => shortText(row.since) },
      endedAt: { kind: 'text', minWidth: 160, text: row => row.endedAt ? shortText(row.endedAt) : '中断中' },
      lasted: { label: '持续', text: row => spanText(toMillis(row.endedAt ?? Date.now()) - toMillis(row.since)) },
    }"
    :empty="{ title: '没有中断', detail: '平台连续五分钟收不到任何数采仪的报文，或者网关没有工作的，记在这里。' }">
    <template #filters="{ filter }"><DayRange v-model:from="filter.from as string" v-model:to="filter.to as string" /></template>
    <template #actions="{ reload }">
      <RequestButton path="/api/outages" word="登记平台中断" permission="manageMonitors" next="对所有企业生效，涉及的日子几分钟内重新统计。" @done="reload" />
    </template>
    <template #above><p class="hint note inset">查明之前一律算作平台原因：这段时间不计为企业断线，不因此预警或者督办。因此缺失的小时不计入传输有效率的应传数，补传的照常计入。</p></template>
  </ListPage>
</template>
