<script setup lang="ts">
import { useRoute } from 'vue-router'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import FileLinks from '@/ui/FileLinks.vue'
import type { FormOptions } from '@/ui/formOptions'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { useLoad } from '@/ui/useLoad'
import { shortText } from '@/ui/format'
import { votes } from '../ordinary/fits'
import TrackParts from '../ordinary/TrackParts.vue'
import DayStrip from './DayStrip.vue'
import DeliberationVotes from './DeliberationVotes.vue'
import { finding, readFinding } from './grounds'
import PartLines from './PartLines.vue'
import { approvalFit, describeReleaseCall, refusalFit, seizeAsking, spansOf, type Seizure } from './seizure'
import ThingsTable from './ThingsTable.vue'

const id = String(useRoute().params.id)
const rules = useLoad(() => get('/api/measures/rules'))

const looks = { review: { primary: true }, deliberate: { primary: true }, approve: { primary: true }, handBack: { primary: true } }
const partGrounds = Object.fromEntries((['unrelated', 'corrected', 'decided', 'expired', 'other'] as const).map(key => [key, words.ReleaseGround[key].word]))
const releasePartForm = ({ held }: Seizure): Partial<FormOptions> => ({
  next: '制作决定书，由承办人送达；其余部分的期限不变。',
  overrides: { parts: { required: true, control: { is: PartLines, takes: () => ({ held }) } }, ground: { choices: partGrounds } },
})
const deliberationForm = ({ caseId }: Seizure): Partial<FormOptions> => ({
  wide: true, overrides: { votes: { required: true, control: { ...votes([]), is: DeliberationVotes, takes: () => ({ caseId }) } } },
})
function buildForm(one: Seizure, act: string) {
  if (act === 'releasePart') return releasePartForm(one)
  if (act === 'deliberate') return deliberationForm(one)
  if (act === 'approve') return { overrides: approvalFit(one.state === 'unapproved') }
  if (act === 'review') return { overrides: { founded: finding('证据能否证明所报情形', '能够证明', '不能证明') }, more: readFinding, order: ['founded'] }
  if (act === 'tellTest') return { overrides: { fileIds: { required: true } } }
  return act === 'seize' ? { ...seizeAsking(one), title: '实施查封扣押', verb: '实施查封扣押', success: '已实施查封扣押', preview: null } : undefined
}
const describeRelease = (part: Schemas['PartRelease'], { kind }: Seizure) =>
  (part.returnedOn ? `${part.returnedOn} 领回` : !part.servedOn ? '待送达' : kind === 'impounding' ? '待领回' : `${part.servedOn} 送达`)
</script>

<template>
  <WorkflowPage :path="`/api/seizures/${id}`" topic="seizures" own-papers :title="one => `${words.SeizureKind[one.kind].word} ${one.number}`"
    :subtitle="one => one.partyName" :state="one => words.SeizureState[one.state]" :due="one => one.dueAt ?? undefined"
    :looks="looks" :form="buildForm" :overrides="act => (act === 'refuse' ? refusalFit(rules.data.value) : {})"
    :facts="one => [['法定情形', `${one.ground}（${one.required ? '应当' : '可以'}实施）`], ['依据', one.basis], ['理由', one.reason],
      ['证明该情形的材料', one.groundProofs.join('、')], ['法制审核', one.review && `${one.review.founded ? '情形成立' : '情形不成立'}：${one.review.opinion}`],
      ['集体审议', one.deliberation?.conclusion], ['案件变化', describeReleaseCall(one)], ['延期通知书最迟送达', one.serveExtensionBy],
      ['批准', one.approvedAt && shortText(one.approvedAt)], ['实施', one.inEffectAt && shortText(one.inEffectAt)], ['期限至', one.endsOn],
      ['批准延长', one.extendedOn], ['停止排污', one.haltedOn], ['解除申请', one.application], ['承办人报告', one.report], ['结束', one.endedOn]]">
    <template #default="{ thing, reload }">
      <DayStrip :spans="spansOf(thing)" between="不计" />
      <ThingsTable v-if="thing.releases.length" :things="thing.releases[thing.releases.length - 1]!.left" sealed
        :caption="thing.endedOn ? `${thing.endedOn} 结束` : `仍在${words.SeizureKind[thing.kind].word}`" />
      <ThingsTable v-else :things="thing.things" sealed />
      <ThingsTable v-for="part in thing.releases" :key="part.paperId" :things="part.things" sealed
        :caption="`${part.on} 部分解除（${part.number}），${describeRelease(part, thing)}`" />
      <FileLinks :ids="thing.fileIds" />
      <TrackParts :track="thing" @done="reload" />
    </template>
  </WorkflowPage>
</template>
