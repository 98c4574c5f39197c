<script setup lang="ts">
import { useRoute } from 'vue-router'
import { words } from '@/api/words'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { shortText } from '@/ui/format'

const id = String(useRoute().params.id)
</script>

<template>
  <WorkflowPage :path="`/api/outages/${id}`" topic="outages" :title="outage => `平台中断 ${shortText(outage.since)}`"
    :state="outage => words.OutageState[outage.state]"
    :initial="outage => ({ since: outage.since, endedAt: outage.endedAt, reason: outage.note ?? '' })"
    :facts="outage => [
      ['开始', shortText(outage.since)], ['恢复', outage.endedAt ? shortText(outage.endedAt) : '中断中'], ['情况', words.OutageCause[outage.cause].word],
      ['对企业', outage.state === 'ours' ? '该时段不计为断线' : '该时段照常计为断线'],
      ['传输有效率', outage.state !== 'ours' ? '不剔除' : outage.deducted ? '剔除因此缺失的小时' : '升级前的记录，未剔除；点击“修改起止时间”确认后剔除'],
      ['说明', outage.note],
    ]" />
</template>
