<script setup lang="ts">
import { useRoute } from 'vue-router'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { useLoad } from '@/ui/useLoad'
import { shortText } from '@/ui/format'
import SampleSheet from './SampleSheet.vue'
import StageBar from './StageBar.vue'

type Stage = Exclude<Schemas['RehearsalState'], 'finished' | 'abandoned'>

const id = String(useRoute().params.id)
const sample = useLoad(() => get('/api/opening/sample'))

/** Who takes each stage, and what he does there in a real case. */
const desks: Record<Stage, [who: string, what: string]> = {
  clue: ['执法负责人', '在待办中打开线索，点击“核实并发起任务”，再点击“派发”，指派两名持证执法人员。'],
  inspection: ['一名执法人员', '“接受”任务，“到达现场”，填写笔录，三方签名后“封存笔录”，再从线索“提出立案”：选定当事人类别和案由。'],
  endorsement: ['执法负责人', '在待办中打开案件，“签署机构意见”或“退回承办人”。'],
  filing: ['局领导', '在待办中打开案件，“批准立案”。'],
  investigation: ['另一名执法人员', '“开始调查”，“选定法律依据”，“裁量”，再“提交调查报告”。'],
  review: ['案件审查人员', '逐项核对，“审查通过”或“退回补充调查”。'],
  notice: ['两名执法人员之一', '“制作事先告知书”，打印盖章，交给当事人后登记送达。'],
  legalReview: ['法制审核人员', '逐项核对，写出“法制审核”意见。'],
  decision: ['局领导', '陈述申辩期满后“作出处罚决定”，系统编文号，决定书如下。'],
  service: ['执法负责人或法制审核人员', '承办人登记送达以后，核对脱敏的文本并“公开”。'],
}
const order = Object.keys(desks) as Stage[]
const deskOf = (state: Schemas['RehearsalState']) => (state in desks ? desks[state as Stage] : undefined)

function stagesOf(state: Schemas['RehearsalState']) {
  const at = state === 'finished' ? order.length : order.indexOf(state as Stage)
  return order.map((stage, place) => ({
    word: words.RehearsalState[stage].word,
    ...place < at ? { said: '已办', look: 'passes' as const } : place === at ? { said: '在此处', look: 'waits' as const } : { said: '未到', look: 'ready' as const },
  }))
}
const looks = Object.fromEntries(['dispatch', 'inspect', 'endorse', 'approveFiling', 'investigate', 'review', 'notify', 'legalReview', 'decide', 'publish']
  .map(act => [act, { primary: true }]))
</script>

<template>
  <WorkflowPage :path="`/api/rehearsals/${id}`" topic="rehearsals" :title="one => one.title" :subtitle="() => '虚构的案件：不占用文号，不计入统计，不发送给任何企业'"
    :state="one => words.RehearsalState[one.state]" :looks="{ ...looks, abandon: { danger: true } }"
    :facts="one => [
      ['发起人', one.begunBy], ['开始', shortText(one.begunAt)], ['本环节办理人', deskOf(one.state)?.[0]], ['真实案件中的操作', deskOf(one.state)?.[1]],
    ]">
    <template #default="{ thing }">
      <StageBar v-if="thing.state !== 'abandoned'" :stages="stagesOf(thing.state)" class="part" />
      <p v-if="thing.state === 'finished'" class="part">各岗位均已登录，并可办理各自的步骤。<RouterLink to="/opening">回到开通向导 ›</RouterLink></p>
      <SampleSheet v-if="sample.data.value && ['legalReview', 'decision', 'service'].includes(thing.state)" :sample="sample.data.value" class="part" />
    </template>
  </WorkflowPage>
</template>

<style scoped>
.part.part { margin-top: var(--gap-4); }
</style>
