<script setup lang="ts">
import { useRoute } from 'vue-router'
import { words } from '@/api/words'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { dateText } from '@/ui/format'
import VolumePackages from './VolumePackages.vue'

const id = String(useRoute().params.id)
</script>

<template>
  <WorkflowPage v-slot="{ thing }" :path="`/api/case-volumes/${id}`" topic="case-volumes" :title="it => `档案 ${it.number || it.caseNumber}`"
    :subtitle="it => it.title" :state="it => words.VolumeState[it.state]" :looks="{ archive: { primary: true } }"
    :facts="it => [
      ['档号', it.number], ['分类号', it.classCode], ['保管期限', it.archivedOn && words.ArchiveTerm[it.term].word], ['办结日期', dateText(it.closedAt)],
      ['归档日期', it.archivedOn], ['立卷人', it.archivedByName], ['备考说明', it.remark],
    ]">
    <p class="case gap-around">案件：<RouterLink :to="`/${thing.onTheSpot ? 'spot-penalties' : 'cases'}/${thing.caseId}`">{{ thing.caseNumber }}</RouterLink></p>
    <VolumePackages :key="thing.state" :case-id="thing.caseId" />
  </WorkflowPage>
</template>
