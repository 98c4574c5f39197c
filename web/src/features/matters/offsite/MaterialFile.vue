<script setup lang="ts">
import { useRoute } from 'vue-router'
import { words } from '@/api/words'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { fullText, plainText } from '@/ui/format'

const id = String(useRoute().params.id)
</script>

<template>
  <WorkflowPage :path="`/api/material-requests/${id}`" topic="material-requests" :title="it => it.what" :subtitle="it => it.enterpriseName"
    :state="it => words.MaterialState[it.state]" :due="it => it.dueOn"
    :facts="it => [['经办人', it.askedBy], ['提交时间', it.givenAt && fullText(it.givenAt)], ['说明', it.answer]]">
    <template #default="{ thing }">
      <p v-for="(file, at) in thing.fileIds" :key="file"><a :href="`/api/files/${file}`" target="_blank" rel="noopener">{{ plainText(`材料 ${at + 1}`) }}</a></p>
    </template>
  </WorkflowPage>
</template>
