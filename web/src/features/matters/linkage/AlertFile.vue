<script setup lang="ts">
import { useRoute } from 'vue-router'
import { get } from '@/api/client'
import { words } from '@/api/words'
import DeadlineTag from '@/ui/DeadlineTag.vue'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { plainText, shortText } from '@/ui/format'

const id = String(useRoute().params.id)
const tasks = useLoad(() => get(`/api/alert-modes/${id}/tasks`))
useLive(['tasks', 'alert-modes'], () => void tasks.reload())
const elementOf = (code: string | null) => (code ? (words.AlertElement as Record<string, { word: string }>)[code]?.word : '全部')
</script>

<template>
  <WorkflowPage :path="`/api/alert-modes/${id}`" topic="alert-modes" :title="it => it.title" :state="it => words.AlertState[it.state]"
    :facts="it => [['环境要素', elementOf(it.element)], ['企业', it.label ?? '全部'], ['发起人', it.begunBy], ['开始', shortText(it.begunAt)]]">
    <template #default="{ thing }">
      <p v-if="thing.state !== 'on'" class="hint after">有关任务已恢复原来的优先级和时限；仍涉及其他战时状态的任务除外。</p>
      <template v-else-if="tasks.data.value">
        <h3>涉及的在办任务 {{ tasks.data.value.total }} 项</h3>
        <p v-for="one in tasks.data.value.items" :key="one.id" class="task">
          <RouterLink :to="`/tasks/${one.id}`">{{ plainText(one.target) }}</RouterLink>
          <span>{{ words.TaskState[one.state].word }}</span>
          <span>{{ words.TaskPriority[one.own].word }} → <StateTag v-bind="words.TaskPriority[one.priority]" /></span>
          <DeadlineTag v-if="one.stepDue" :due="one.stepDue" />
        </p>
        <p v-if="tasks.data.value.total > tasks.data.value.items.length" class="hint">仅列出最先到期的任务，其余见任务列表。</p>
      </template>
    </template>
  </WorkflowPage>
</template>

<style scoped>
h3, .after { margin: var(--gap-4) 0 var(--gap-2); }
.task { display: grid; grid-template-columns: minmax(0, 1fr) 80px 120px 150px; gap: var(--gap-3); padding: 6px 0; border-top: 1px solid var(--line); }
</style>
