<script setup lang="ts">
import RequestButton from '@/ui/RequestButton.vue'
import DayRange from '@/ui/DayRange.vue'
import ListPage from '@/ui/ListPage.vue'
import { shortText, spanText, toMillis } from '@/ui/format'
</script>

<template>
  <ListPage name="outages" path="/api/outages" opens-at="all" :by-division="false" :initial="{ from: '', to: '' }" :row-path="row => `/outages/${row.id}`"
    search-for="说明" :shows="['since', 'endedAt', 'lasted', 'cause', 'state', 'note']"
    :looks="{
      since: { kind: 'text', minWidth: 160, text: row => shortText(row.since) },
      endedAt: { kind: 'text', minWidth: 160, text: row => row.endedAt ? shortText(row.endedAt) : '中断中' },
      lasted: { label: '持续', text: row => spanText(toMillis(row.endedAt ?? Date.now()) - toMillis(row.since)) },
    }"
    :empty="{ title: '暂无中断', detail: '平台连续五分钟未收到任何数采仪的报文，或网关未工作时，在此记录。' }">
    <template #filters="{ filter }"><DayRange v-model:from="filter.from as string" v-model:to="filter.to as string" /></template>
    <template #actions="{ reload }">
      <RequestButton path="/api/outages" word="登记平台中断" permission="manageMonitors" next="对所有企业生效，涉及的日期几分钟内重新统计。" @done="reload" />
    </template>
    <template #above><p class="hint note inset">原因查明前，一律视为平台原因：该时段不计为企业断线，也不预警或督办。由此缺失的小时不计入传输有效率的应传数，补传的数据照常计入。</p></template>
  </ListPage>
</template>
