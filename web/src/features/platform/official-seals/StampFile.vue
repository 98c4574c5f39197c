<script setup lang="ts">
import { ref } from 'vue'
import { useRoute } from 'vue-router'
import { call, download } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { perform } from '@/ui/feedback'
import { minuteText } from '@/ui/format'
import PaperToRead from './PaperToRead.vue'
import ReaderSelect from './ReaderSelect.vue'

const path = `/api/stamp-requests/${String(useRoute().params.id)}` as const
const standIn = ref({ version: 0, personId: '' })
const open = ref(false)
const describeStep = (who?: string | null, at?: string | null) => at && `${who} ${minuteText(at)}`
const facts = (it: Schemas['ReadStampRequestsRow']) => [
  ['印章', it.sealName], ['发往', it.addressee], ['申请', describeStep(it.askedBy, it.askedAt)], ['批准', describeStep(it.approvedBy, it.approvedAt)],
  ['盖章', describeStep(it.stampedBy, it.stampedAt)], ['现在', it.waiting], ['理由', it.reason],
] as const
</script>

<template>
  <WorkflowPage :path="path" topic="stamp-requests" :title="it => `用印：${it.title}`" :subtitle="it => it.number ?? ''" :facts="facts"
    :state="it => words.StampRequestState[it.state]" :looks="{ approve: { primary: true }, stamp: { primary: true }, annul: { danger: true } }"
    @act="(_, file) => { standIn = { version: file.version, personId: '' }; open = true }">
    <template #default="{ thing, reload }">
      <PaperToRead :id="thing.paperId">
        <template v-if="thing.state === 'stamped'">
          <button type="button" class="as-link" @click="perform(() => download(`/api/papers/${thing.paperId}/pdf`))">下载盖章的 PDF</button>
          <button type="button" class="as-link" @click="perform(() => download(`/api/papers/${thing.paperId}/ofd`))">下载盖章的 OFD</button>
        </template>
      </PaperToRead>
      <ActionDialog v-model="standIn" v-model:open="open" title="指定盖章人" verb="指定" next="只对这一份文书有效。"
        :save="() => call('POST', `${path}/name-stand-in`, standIn)" @done="reload()">
        <FormField v-slot="{ id }" field="personId" label="盖章人" required hint="保管人不在，或者因保密不能查看这份文书时，由他代为盖章。">
          <ReaderSelect :id="id" v-model="standIn.personId" :paper-id="thing.paperId" />
        </FormField>
      </ActionDialog>
    </template>
  </WorkflowPage>
</template>
