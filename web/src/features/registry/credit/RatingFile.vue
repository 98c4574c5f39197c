<script setup lang="ts">
import { useRoute } from 'vue-router'
import type { EntityOf } from '@/api/served'
import { words } from '@/api/words'
import FileLinks from '@/ui/FileLinks.vue'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import DeductionTable from './DeductionTable.vue'

const id = String(useRoute().params.id)
const path = `/api/credit-ratings/${id}` as const

function describeForm({ objection, deductions }: EntityOf<typeof path>, act: string) {
  if (act !== 'review' && act !== 'repair') return undefined
  const overrides = { struck: { kind: 'several' as const, control: { is: DeductionTable, takes: () => ({ deductions }) } } }
  return { next: '撤销后重新计分，并答复企业。', about: objection ? [['企业提出', objection] as const] : [], overrides, order: ['struck'] }
}
</script>

<template>
  <WorkflowPage :path="path" topic="credit-ratings" :title="rating => rating.enterpriseName" :subtitle="rating => `${rating.year} 年度环境信用评价`"
    :state="rating => words.RatingState[rating.state]"
    :facts="rating => [['信用等级', words.CreditLevel[rating.level].word], ['得分', `${rating.points} 分`], ['异议截止', rating.objectionEnd],
      ['书面告知', rating.toldOn], ['公布日期', rating.publishedOn], ['企业提出', rating.objection], ['答复', rating.answer]]"
    :looks="{ review: { primary: true }, repair: { primary: true } }" :form="describeForm">
    <template #default="{ thing }">
      <p v-if="thing.state === 'told'" class="hint">异议期满后由执法负责人或法制审核人员公布。如企业无账号，由监管科室或监控中心登记书面告知，异议期从告知之日起算。</p>
      <p v-else-if="thing.state === 'reviewed'" class="hint">待执法负责人或法制审核人员公布。</p>
      <p v-else-if="thing.state !== 'published'" class="hint">待局领导、执法负责人或监管科室复核；作出初评的人员不得复核。</p>
      <p v-if="thing.fileIds.length">企业提交的材料：<FileLinks :ids="thing.fileIds" /></p>
      <h3 class="subheading">扣分情形</h3>
      <DeductionTable :deductions="thing.deductions" />
      <p class="hint">满分 100 分；同一项目扣分有上限，存在一票否决情形时直接评为环保不良企业。<RouterLink :to="`/sources/${thing.enterpriseId}`">企业档案</RouterLink></p>
    </template>
  </WorkflowPage>
</template>
