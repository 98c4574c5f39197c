<script setup lang="ts">
import { words } from '@/api/words'
import { usePage } from '@/frame/usePage'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { paperDate } from '@/ui/format'
import StatutePreview from './StatutePreview.vue'

/** An imported statute text: its details, its faults, its changes from the current version, and its articles as they were split. */
const id = usePage().param('id')
</script>

<template>
  <WorkflowPage :path="`/api/statute-texts/${id}`" topic="statute-texts" :title="text => text.title" :state="text => words.StatuteTextState[text.state]"
    :facts="text => [
      ['案由库里的简称', text.name], ['范围', `${text.whole ? '全文' : '节选'}，${text.articleCount} 条`],
      ['施行日期', text.firstDay ? paperDate(text.firstDay) : '待填写'], ['最后有效日', text.lastDay ? paperDate(text.lastDay) : '未定'],
      ['制定机关', text.issuer], ['导入或最后修改', text.enteredByName], ['核对人', text.confirmedByName],
    ]"
    :initial="({ title, name, firstDay, lastDay, whole, issuer, document }) => ({ title, name, firstDay, lastDay, whole, issuer, document })"
    :looks="{ confirm: { primary: true, confirm: '是否已对照原文核对？启用后，文书将引用其中的条文。' }, withdraw: { danger: true } }">
    <template #default="{ thing }"><StatutePreview :key="thing.version" :text="thing" /></template>
  </WorkflowPage>
</template>
