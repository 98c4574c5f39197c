<script setup lang="ts">
import { call } from '@/api/client'
import DayRange from '@/ui/DayRange.vue'
import ListPage from '@/ui/ListPage.vue'
import { perform } from '@/ui/feedback'
import { plainText, shortText } from '@/ui/format'
import type { MessageRow } from './message'

async function resend(row: MessageRow, reload: () => Promise<void>) {
  await perform(() => call('POST', `/api/messages/records/${row.id}/resend`), '已排入待发')
  await reload()
}
</script>

<template>
  <ListPage name="messages" path="/api/messages/records" search-for="编号、收件人、通道" :by-division="false"
    :initial="{ channelId: '', from: '', to: '' }" :row-title="row => row.number"
    :empty="{ title: '暂无外发消息', detail: '有人订阅的督办、值守、报告事项发生时，在此记录消息的发送状态、尝试次数和未送达原因。' }">
    <template #filters="{ filter }"><DayRange v-model:from="filter.from" v-model:to="filter.to" /></template>
    <template #row-actions="{ row, reload }">
      <el-button v-if="!['sent', 'delivered'].includes(row.state) && !row.test" size="small" @click="resend(row, reload)">
        {{ ['dead', 'undelivered'].includes(row.state) ? '重发' : '立即发送' }}
      </el-button>
    </template>
    <template #drawer="{ row }">
      <dl class="term-list">
        <dt>内容</dt><dd>{{ plainText(row.text) }}</dd>
        <dt>通道</dt><dd>{{ plainText(row.channelName) }} · {{ row.channelKind }}</dd>
        <dt>收件人</dt><dd>{{ plainText(row.contact) }} {{ row.address }}</dd>
        <dt>生成</dt><dd>{{ shortText(row.madeAt) }}</dd>
        <dt>发出</dt><dd>{{ row.sentAt ? shortText(row.sentAt) : '未发出' }}（已试 {{ row.attempts }} 次）</dd>
        <dt>送达</dt><dd>{{ row.deliveredAt ? shortText(row.deliveredAt) : '没有回执' }}</dd>
        <dt>下次发送</dt><dd>{{ row.nextAt ? shortText(row.nextAt) : '不再发送' }}</dd>
        <dt>未送达原因</dt><dd>{{ plainText(row.fault ?? '') || '无' }}</dd>
      </dl>
    </template>
  </ListPage>
</template>
