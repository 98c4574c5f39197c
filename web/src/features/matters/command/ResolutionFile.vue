<script setup lang="ts">
import { useRoute } from 'vue-router'
import { words } from '@/api/words'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { plainText, shortText } from '@/ui/format'
import { usePeople } from './people'

const id = String(useRoute().params.id)
const { owner } = usePeople()
</script>

<template>
  <WorkflowPage :path="`/api/resolutions/${id}`" topic="resolutions" :title="it => it.text.length > 30 ? `${it.text.slice(0, 30)}…` : it.text"
    :subtitle="() => '议定事项'" :state="it => words.ResolutionState[it.state]" :due="it => it.dueOn"
    :overrides="() => ({ ownerId: owner })" :initial="(it, act) => act === 'change' ? { ownerId: it.ownerId, dueOn: it.dueOn } : {}"
    :facts="it => [
      ['事项', it.text], ['负责人', it.owner], ['交办时间', shortText(it.givenAt)], ['完成期限', it.dueOn],
      [it.state === 'done' ? '完成情况' : '理由', it.result], ['结束时间', it.endedAt && shortText(it.endedAt)],
    ]">
    <template #default="{ thing }">
      <p class="gap-above">来自会商：<RouterLink :to="`/joint-sessions/${thing.sessionId}`">{{ plainText(thing.topic) }}</RouterLink></p>
      <p v-if="thing.taskId" class="gap-above">检查任务：<RouterLink :to="`/tasks/${thing.taskId}`">{{ thing.taskNumber }}</RouterLink></p>
    </template>
  </WorkflowPage>
</template>
