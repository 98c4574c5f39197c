<script setup lang="ts">
import { call } from '@/api/client'
import type { Schemas } from '@/api/served'
import DayRange from '@/ui/DayRange.vue'
import ListPage from '@/ui/ListPage.vue'
import { perform } from '@/ui/feedback'
import { plainText, shortText } from '@/ui/format'

type Fact = Schemas['PendingEventsRow']

const empty = {
  title: '后台处理全部完成',
  detail: '督办单、线索、报警、外发消息等由系统自动生成。处理失败的项目在此列出，系统每隔几分钟自动重试，直到完成。',
}

async function retry(fact: Fact, reload: () => Promise<void>) {
  await perform(() => call('POST', `/api/facts/${fact.id}/retry`), '已安排立即处理')
  await reload()
}
</script>

<template>
  <ListPage name="facts" path="/api/facts" search-for="失败原因" :by-division="false" :initial="{ from: '', to: '' }"
    :row-title="row => row.undone" :empty="empty">
    <template #filters="{ filter }"><DayRange v-model:from="filter.from" v-model:to="filter.to" /></template>
    <template #row-actions="{ row, reload }"><el-button size="small" @click="retry(row, reload)">立即重试</el-button></template>
    <template #drawer="{ row }">
      <dl class="term-list">
        <dt>发生时间</dt><dd>{{ shortText(row.since) }}</dd>
        <dt>已试</dt><dd>{{ row.attempts }} 次</dd>
        <dt>下次处理</dt><dd>{{ row.nextAt ? shortText(row.nextAt) : '即将处理' }}</dd>
        <dt>失败原因</dt><dd class="written">{{ plainText(row.fault ?? '') || '无' }}</dd>
        <dt>事项代号</dt><dd>{{ row.fact }}<p class="hint">联系技术支持时请一并提供。</p></dd>
      </dl>
    </template>
  </ListPage>
</template>
