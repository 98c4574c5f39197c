<script setup lang="ts">
import { useRoute } from 'vue-router'
import { words } from '@/api/words'
import FileLinks from '@/ui/FileLinks.vue'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { plainText, shortText } from '@/ui/format'

/** One lesson for one enterprise: the reading material and who has read it. */
const id = String(useRoute().params.id)
</script>

<template>
  <WorkflowPage :path="`/api/lessons/${id}`" topic="lessons" :title="it => it.title" :subtitle="it => it.enterpriseName"
    :state="it => words.LessonState[it.state]"
    :due="it => it.dueAt" :facts="it => [['发布人', it.publishedBy], ['发布时间', shortText(it.publishedAt)],
      ['已学人员', it.readers.map(reader => `${plainText(reader.name)}（${shortText(reader.at)}）`).join('、') || '暂无']]">
    <template #default="{ thing }">
      <p class="said written">{{ plainText(thing.text) }}</p>
      <p v-if="thing.fileIds.length">附件：<FileLinks :ids="thing.fileIds" /></p>
    </template>
  </WorkflowPage>
</template>
