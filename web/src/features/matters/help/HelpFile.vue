<script setup lang="ts">
import { useRoute } from 'vue-router'
import { words } from '@/api/words'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { plainText, shortText } from '@/ui/format'

const id = String(useRoute().params.id)
</script>

<template>
  <WorkflowPage :path="`/api/help-requests/${id}`" topic="help-requests" :title="it => it.topic" :subtitle="it => it.enterpriseName"
    :state="it => words.HelpState[it.state]" :due="it => it.dueAt"
    :other-due="it => it.state === 'agreed' ? it.day : null"
    :facts="it => [['提出人', it.askedBy], ['提出时间', shortText(it.askedAt)], ['希望上门', it.wantedOn], ['约定日期', it.day], ['前往人员', it.visitors]]">
    <template #default="{ thing }">
      <h3>问题</h3>
      <p class="said written">{{ plainText(thing.question) }}</p>
      <template v-if="thing.advice"><h3>{{ thing.state === 'held' ? '现场建议' : '答复' }}</h3><p class="said written">{{ plainText(thing.advice) }}</p></template>
      <p v-if="thing.state === 'agreed'" class="hint">帮扶不是检查，发现的问题由企业自行整改。</p>
    </template>
  </WorkflowPage>
</template>

<style scoped>
h3 { margin: var(--gap-4) 0 var(--gap-2); }
</style>
