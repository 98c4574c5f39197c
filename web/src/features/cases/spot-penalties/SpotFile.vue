<script setup lang="ts">
import { ref, useTemplateRef } from 'vue'
import { useRoute } from 'vue-router'
import { get } from '@/api/client'
import { words } from '@/api/words'
import CasePublicity from '@/features/insight/announcements/CasePublicity.vue'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { shortText, today } from '@/ui/format'
import VolumePackages from '../archiving/VolumePackages.vue'
import AccountParts from '../collection/AccountParts.vue'
import CourtLines from '../collection/CourtLines.vue'
import DeferralPlan from '../collection/DeferralPlan.vue'
import ClockTable from '../ordinary/ClockTable.vue'
import PartyHistory from '../party/PartyHistory.vue'
import StepForm from '../recorded-steps/StepForm.vue'
import UndoneCard from '../redress/UndoneCard.vue'
import SpotPapers from './SpotPapers.vue'
import { officersOf, penaltyOf, type Spot } from './spot'

const id = String(useRoute().params.id)
const page = useTemplateRef<{ reload: () => Promise<void> }>('page')
const load = useLoad(() => get(`/api/spot-penalties/${id}/account`))
const parts = load.data
useLive('cases', () => void load.reload())
const isPlanOpen = ref(false)
const isStepOpen = ref(false)
function openOwnForm(act: string) {
  if (act === 'recordStep') isStepOpen.value = true
  else isPlanOpen.value = true
}
const reload = () => Promise.all([load.reload(), page.value?.reload()])
const facts = (it: Spot) => [
  ['处罚', penaltyOf(it)], ['决定时间', shortText(it.decidedAt)], ['执法人员', officersOf(it)], ['地点', it.place], ['违法事实', it.facts],
  ['陈述申辩', it.statement], ['违反', it.violated], ['处罚依据', it.basis], ['备案', it.filedOn],
  ['当场收缴', it.cash && `${words.CashGround[it.cash.ground].word}；票据号 ${it.cash.receiptNo}`], ['交至机关', it.cash?.handedInOn],
  ['缴付银行', it.cash?.bankedOn], ['撤销原因', it.ground && words.UndoneGround[it.ground].word],
] as const
</script>

<template>
  <WorkflowPage ref="page" v-slot="{ thing }" :path="`/api/spot-penalties/${id}`" topic="cases" :title="it => it.number" :subtitle="it => it.partyName"
    :facts="facts" :state="it => words.SpotState[it.state]" :due="it => it.dueAt ?? undefined"
    :initial="(_, act) => (act === 'recordPayment' ? {} : { on: today() })" own-papers :own-forms="['approveDeferral', 'recordStep']"
    @act="openOwnForm">
    <div class="parts in-column gap-above">
      <p>来源线索：<RouterLink :to="`/clues/${thing.clueId}`">{{ thing.clueNumber }}</RouterLink></p>
      <PartyHistory :history="parts?.partyHistory" />
      <VolumePackages v-if="thing.state === 'closed' || thing.state === 'revoked'" :case-id="id" brief />
      <template v-if="parts">
        <UndoneCard :file="parts" />
        <p v-for="one in parts.remedies" :key="one.id"><RouterLink :to="one.path">{{ one.kind }}：{{ one.step ?? one.state }} ›</RouterLink></p>
        <AccountParts v-if="parts.balance.imposed" :account="parts.account" :owner-id="id" @changed="reload()" />
        <CourtLines v-if="parts.execution" :execution="parts.execution" />
        <SpotPapers :id="id" :papers="parts.papers" :version="parts.version" @done="reload()" />
        <ClockTable :clocks="parts.clocks" />
        <CasePublicity :file="{ case: { id, version: parts.version } }" />
        <DeferralPlan v-model:open="isPlanOpen" :at="`/api/spot-penalties/${id}`" :version="parts.version" :debt="parts.account.debt"
          @done="reload()" />
      </template>
      <StepForm v-model:open="isStepOpen" :case-id="id" on-the-spot @done="reload()" />
    </div>
  </WorkflowPage>
</template>
