<script setup lang="ts">
import { useRoute } from 'vue-router'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { shortText } from '@/ui/format'
import NoteList from './NoteList.vue'
import TaskOfNotebook from './TaskOfNotebook.vue'

const id = String(useRoute().params.id)
const session = useSession()
</script>

<template>
  <WorkflowPage :path="`/api/notebooks/${id}`" topic="notebooks" :title="book => `现场记录 ${book.target}`" :subtitle="book => `${book.personName}的手机`"
    :state="book => words.NotebookState[book.state]"
    :facts="book => [['未入卷的原因', book.obstacle], ['记录', `${book.count} 条，末条校验值 ${book.head.slice(0, 16)}`], ['最近传来', shortText(book.heardAt)],
      ['传完', book.completeAt && shortText(book.completeAt)]]">
    <template #default="{ thing }">
      <NoteList v-if="session.may('handleTasks')" :id="id" />
      <TaskOfNotebook :key="thing.state" :task-id="thing.taskId" />
    </template>
  </WorkflowPage>
</template>
