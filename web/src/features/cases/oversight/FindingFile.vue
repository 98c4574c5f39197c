<script setup lang="ts">
import { useRoute } from 'vue-router'
import { get } from '@/api/client'
import type { RowOf } from '@/api/served'
import { words } from '@/api/words'
import FileLinks from '@/ui/FileLinks.vue'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { useLoad } from '@/ui/useLoad'
import { dateText, plainText, today } from '@/ui/format'
import { useChoices } from './choices'

type Finding = RowOf<'/api/oversight-findings'>

const id = String(useRoute().params.id)
const { owner } = useChoices()
const { data } = useLoad(() => get(`/api/oversight-findings/${id}`))
function initialValues({ measures, mendBy }: Finding, act: string) {
  if (act === 'assign') return { measures: measures ?? '', dueOn: mendBy }
  return act === 'sendBack' && mendBy && mendBy > today() ? { mendBy } : {}
}
const textsOf = (finding: Finding) => ({
  问题: finding.facts, 违反的规定: finding.basis, 整改要求: finding.demand, 整改措施: finding.measures, 整改情况: finding.report,
})
</script>

<template>
  <WorkflowPage v-slot="{ thing }" :path="`/api/oversight-findings/${id}`" topic="oversight-findings" :title="finding => finding.number"
    :subtitle="finding => finding.organisationName" :state="finding => words.OversightFindingState[finding.state]"
    :due="finding => finding.dueAt" :initial="initialValues" :overrides="() => ({ ownerId: owner(data?.thing?.units ?? []) })"
    :looks="{ report: { primary: true }, accept: { primary: true }, drop: { danger: true } }"
    :facts="finding => [
      ['类别', words.OversightFault[finding.sort].word], ['所在案卷', finding.about ?? '不针对某一案卷'], ['整改期限', finding.mendBy],
      ['责任人', finding.ownerName], ['计划完成', finding.ownerName && finding.dueAt && dateText(finding.dueAt)],
    ]">
    <template v-for="(text, name) in textsOf(thing)" :key="name">
      <template v-if="text"><h3 class="subheading">{{ name }}</h3><p class="text written">{{ plainText(text) }}</p></template>
    </template>
    <template v-if="thing.files.length"><h3 class="subheading">证明材料</h3><FileLinks :ids="thing.files" /></template>
    <p class="gap-above"><RouterLink :to="`/oversights/${thing.roundId}`">所属的稽查和意见书 ›</RouterLink></p>
  </WorkflowPage>
</template>
