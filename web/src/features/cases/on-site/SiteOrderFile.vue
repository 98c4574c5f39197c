<script setup lang="ts">
import { useRoute } from 'vue-router'
import type { RowOf } from '@/api/served'
import { words } from '@/api/words'
import FileLinks from '@/ui/FileLinks.vue'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { dateText, shortText } from '@/ui/format'
import SourceOffer from '../ordinary/SourceOffer.vue'

/** An order to rectify that was made and served on a visit. */
const id = String(useRoute().params.id)
const facts = (it: RowOf<'/api/site-orders'>) => [
  ['案由', it.cause], ['改正内容', it.demand], ['改正期限', it.mendBy === dateText(it.madeAt) ? '立即' : it.mendBy], ['执法人员', it.officers],
  ['作出时间', shortText(it.madeAt)], ['审核人', it.reviewedBy ?? '未审核'],
  // Once the order belongs to a case, its service is shown and corrected in that case.
  ['送达', it.state === 'inCase' ? null : `${it.servedOn}，${it.receiver}（${it.relation}）`],
  ['复查', it.finding && `${it.reinspectedOn}，${words.ReinspectionFinding[it.finding].word}：${it.findingNote}`],
] as const
</script>

<template>
  <WorkflowPage :path="`/api/site-orders/${id}`" topic="site-orders" :facts="facts"
    :looks="{ review: { primary: true }, revoke: { danger: true } }" :title="it => it.number" :subtitle="it => it.partyName" :due="it => it.dueAt"
    :state="it => words.SiteOrderState[it.state]">
    <template #texts="{ thing }">
      <el-alert v-if="thing.doubts && thing.state !== 'revoked'" class="line" type="warning" :closable="false"
        title="请核对，如有误，由局领导撤销" :description="thing.doubts" />
      <p v-if="thing.state === 'revoked'" class="line">撤销决定书须送达当事人：在手机的任务页点击“送达文书”，可查看未送达的文书。</p>
      <p v-if="thing.state === 'inCase'" class="line">送达和复查见<RouterLink :to="`/cases/${thing.caseId}`">案件</RouterLink>。</p>
      <p v-if="thing.state === 'defied'" class="line">请从本次检查的线索提请立案；批准立案时，该决定和复查结果自动并入。</p>
      <p class="line">来自<RouterLink :to="`/notebooks/${thing.notebookId}`">本次检查的现场记录</RouterLink>。</p>
      <p v-if="thing.enterpriseId" class="line">已归入<RouterLink :to="`/sources/${thing.enterpriseId}`">污染源档案</RouterLink>。</p>
      <p class="line">签名的回证：<FileLinks :ids="[thing.receiptId]" /></p>
      <p v-if="thing.fileIds.length" class="line">复查材料：<FileLinks :ids="thing.fileIds" /></p>
    </template>
    <template #default="{ thing, reload }"><SourceOffer v-if="!thing.enterpriseId" :id="id" @done="reload" /></template>
  </WorkflowPage>
</template>

<style scoped>
.line { margin-top: var(--gap-2); }
</style>
