<script setup lang="ts">
import { ref } from 'vue'
import { useRoute } from 'vue-router'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import TrackParts from '../ordinary/TrackParts.vue'
import StepForm from './StepForm.vue'

const path = `/api/recorded-steps/${String(useRoute().params.id)}` as const
const mayRecord = useSession().may('investigateCases')
const isFormOpen = ref(false)
</script>

<template>
  <WorkflowPage :path="path" topic="recorded-steps" :own-papers="it => !it.onTheSpot" :title="it => it.name" :subtitle="it => it.partyName"
    :state="it => words.StepState[it.state]" :looks="{ approve: { primary: true }, revoke: { danger: true } }"
    :facts="it => [['依据', it.article], ['日期', it.actOn], ...it.answers.map(answer => [answer.label, answer.words] as const)]">
    <template #default="{ thing, reload }">
      <p v-if="thing.fileIds.length" class="in-row-wide gap-above">
        <a v-for="(id, at) in thing.fileIds" :key="id" :href="`${path}/files/${id}`" target="_blank" rel="noopener">证明材料 {{ at + 1 }}</a>
      </p>
      <p v-if="thing.next && mayRecord" class="in-row-wide gap-above">
        <span>下一步：{{ thing.next }}</span>
        <el-button type="primary" size="small" @click="isFormOpen = true">办理后续事项</el-button>
      </p>
      <p v-if="thing.onTheSpot" class="in-row-wide gap-above"><RouterLink :to="`/spot-penalties/${thing.caseId}`">所属当场处罚：{{ thing.caseNumber }}</RouterLink></p>
      <TrackParts v-else :track="thing" @done="reload" />
      <StepForm v-model:open="isFormOpen" :case-id="thing.caseId" :on-the-spot="thing.onTheSpot" :after="thing.kindCode" @done="reload" />
    </template>
  </WorkflowPage>
</template>
