<script setup lang="ts">
import { useRoute } from 'vue-router'
import type { RowOf } from '@/api/served'
import { words } from '@/api/words'
import FileLinks from '@/ui/FileLinks.vue'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { dayText, today } from '@/ui/format'
import TrackParts from '../ordinary/TrackParts.vue'

/** An application for review that was handed in at the bureau. */
const id = String(useRoute().params.id)
const facts = (it: RowOf<'/api/review-applications'>) => [
  ['不服的决定', it.decisionNumber], ['当事人', it.partyName], ['收到申请', it.receivedOn], ['办结', it.endedOn], ['请求和理由', it.claim],
] as const
</script>

<template>
  <WorkflowPage v-slot="{ thing, reload }" :path="`/api/review-applications/${id}`" topic="cases" :own-papers="it => !it.onTheSpot" :facts="facts"
    :initial="() => ({ on: today() })" :looks="{ passOn: { primary: true } }" :title="it => `复议申请 ${it.decisionNumber}`" :subtitle="it => it.partyName"
    :due="it => it.dueAt ?? undefined" :state="it => words.ReviewApplicationState[it.state]">
    <p v-if="thing.state === 'passedOn'" class="hint gap-above">收到复议机关的答复通知后，请在案件中“登记行政复议”，申请日期填 {{ dayText(thing.receivedOn) }}。</p>
    <p v-if="thing.fileIds.length" class="gap-above">申请书：<FileLinks :ids="thing.fileIds" /></p>
    <p v-if="thing.onTheSpot" class="gap-above">当场处罚：<RouterLink :to="`/spot-penalties/${thing.caseId}`">{{ thing.caseNumber }}</RouterLink></p>
    <TrackParts v-else :track="thing" @done="reload" />
  </WorkflowPage>
</template>
