<script setup lang="ts">
import { useRoute } from 'vue-router'
import type { RowOf } from '@/api/served'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import FileLinks from '@/ui/FileLinks.vue'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import InterviewDraft from './InterviewDraft.vue'
import InterviewSheet from './InterviewSheet.vue'

/** An interview inside a case: typed, printed for signing, filed by its scan. */
const id = String(useRoute().params.id)
const session = useSession()
const facts = (it: RowOf<'/api/interviews'>) => [['案件当事人', it.partyName], ['被询问人是', words.InterviewedAs[it.capacity].word]] as const
</script>

<template>
  <WorkflowPage v-slot="{ thing, reload }" :path="`/api/interviews/${id}`" topic="cases" own-papers :facts="facts" :beside="['finish']"
    :looks="{ file: { primary: true }, drop: { danger: true } }" :title="it => it.number" :subtitle="it => it.partyName"
    :state="it => words.InterviewState[it.state]">
    <div class="parts in-column gap-above">
      <p>所属案件：<RouterLink :to="`/cases/${thing.caseId}`">{{ thing.caseNumber }}</RouterLink></p>
      <p v-if="thing.fileIds.length">签名的笔录：<FileLinks :ids="thing.fileIds" /></p>
      <InterviewDraft v-if="thing.state === 'draft' && session.may('investigateCases')" :id="id" @saved="reload()" />
      <InterviewSheet v-else-if="thing.state === 'signing' || thing.state === 'filed'" :id="id" :signing="thing.state === 'signing'" />
    </div>
  </WorkflowPage>
</template>
