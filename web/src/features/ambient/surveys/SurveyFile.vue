<script setup lang="ts">
import { useRoute } from 'vue-router'
import { words } from '@/api/words'
import FileLinks from '@/ui/FileLinks.vue'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { numberText, stretchText } from '@/ui/format'
import SurveyTrack from './SurveyTrack.vue'

const id = String(useRoute().params.id)
</script>

<template>
  <WorkflowPage :path="`/api/surveys/${id}`" topic="surveys" :title="survey => survey.name" :state="survey => words.SurveyState[survey.state]"
    :subtitle="survey => `${words.SurveyCraft[survey.craft].word} · ${stretchText(survey.fromAt, survey.untilAt)}`"
    :facts="survey => [['里程', `${numberText(survey.metres / 1000, 1)} 公里，${numberText(survey.points)} 个点`], ['设备', survey.device]]">
    <template #default="{ thing }">
      <SurveyTrack :id="id" :division="thing.division" :withdrawn="thing.state === 'withdrawn'" />
      <p v-if="thing.fileId" class="gap-above">原始文件：<FileLinks :ids="[thing.fileId]" /></p>
    </template>
  </WorkflowPage>
</template>
