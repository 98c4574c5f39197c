<script setup lang="ts">
import { useRoute } from 'vue-router'
import { words } from '@/api/words'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { shortText } from '@/ui/format'

const id = String(useRoute().params.id)
</script>

<template>
  <WorkflowPage :path="`/api/system-alarms/${id}`" topic="system-alarms" :title="alarm => `${alarm.part}：${alarm.figure}`"
    :state="alarm => words.SystemAlarmState[alarm.state]"
    :facts="alarm => [
      ['级别', alarm.grave ? '红色' : '橙色'], ['范围', alarm.where], ['开始', shortText(alarm.beganAt)], ['解除', alarm.endedAt && shortText(alarm.endedAt)],
      ['告警时的情况', alarm.detail], ['处理办法', alarm.advice],
    ]">
    <template #default="{ thing }">
      <p v-if="!thing.endedAt" class="hint gap-above">恢复后自动解除。<RouterLink :to="thing.path ?? '/system-health'">查看当前状况 ›</RouterLink></p>
    </template>
  </WorkflowPage>
</template>
