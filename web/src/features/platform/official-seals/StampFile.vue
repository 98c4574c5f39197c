<script setup lang="ts">
import { useRoute } from 'vue-router'
import { download } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { perform } from '@/ui/feedback'
import { shortText } from '@/ui/format'
import type { FieldOverrides } from '@/ui/formOptions'
import PaperToRead from './PaperToRead.vue'
import ReaderSelect from './ReaderSelect.vue'

const path = `/api/stamp-requests/${String(useRoute().params.id)}` as const
const describeStep = (who?: string | null, at?: string | null) => at && `${who} ${shortText(at)}`
const facts = (it: Schemas['ReadStampRequestsRow']) => [
  ['印章', it.sealName], ['发往', it.addressee], ['申请', describeStep(it.askedBy, it.askedAt)], ['批准', describeStep(it.approvedBy, it.approvedAt)],
  ['盖章', describeStep(it.stampedBy, it.stampedAt)], ['现在', it.waiting], ['理由', it.reason],
] as const

function describeForm({ paperId }: Schemas['ReadStampRequestsRow'], act: string) {
  const overrides: FieldOverrides = { personId: { kind: 'choice', control: { is: ReaderSelect, takes: () => ({ paperId }) } } }
  return act === 'nameStandIn' ? { title: '指定盖章人', verb: '指定', next: '仅对本文书有效。', overrides } : undefined
}
</script>

<template>
  <WorkflowPage :path="path" topic="stamp-requests" :title="it => `用印：${it.title}`" :subtitle="it => it.number ?? ''" :facts="facts"
    :state="it => words.StampRequestState[it.state]" :looks="{ approve: { primary: true }, stamp: { primary: true }, annul: { danger: true } }"
    :form="describeForm">
    <template #default="{ thing }">
      <PaperToRead :id="thing.paperId">
        <template v-if="thing.state === 'stamped'">
          <button type="button" class="as-link" @click="perform(() => download(`/api/papers/${thing.paperId}/pdf`))">下载盖章的 PDF</button>
          <button type="button" class="as-link" @click="perform(() => download(`/api/papers/${thing.paperId}/ofd`))">下载盖章的 OFD</button>
        </template>
      </PaperToRead>
    </template>
  </WorkflowPage>
</template>
