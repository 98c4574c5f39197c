<script setup lang="ts">
import { useRoute } from 'vue-router'
import type { RowOf } from '@/api/served'
import { words } from '@/api/words'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { shortText } from '@/ui/format'

/** A receipt of service signed on a phone, with advice for when it does not match its paper. */
const id = String(useRoute().params.id)
const folders: Record<string, string> = { 'case': 'cases', 'spot-penalty': 'spot-penalties', 'task': 'tasks', 'site-order': 'site-orders' }
const facts = (it: RowOf<'/api/phone-services'>) => [
  ['送达方式', it.refusalReason ? '留置送达' : '直接送达'], ['送达日期', it.receivedOn],
  [it.refusalReason ? '拒收人' : '收件人', `${it.receiver}（${it.relation}）`], ['地点', it.place],
  ['拒收理由', it.refusalReason], ['见证人', it.witness], ['送达人', it.officers], ['传到时间', shortText(it.arrivedAt)],
] as const
const advice = (differs: boolean) => differs
  ? '两次送达均有效时，以先送达的为准。如采用手机回证，请点击“更正”并选择“这份手机回证”，期限随之重算；否则由负责人点击“留存不采用”。'
  : '如日期有误，请先“更正”再“重新入卷”；如不能采用，由负责人点击“留存不采用”。'
</script>

<template>
  <WorkflowPage :path="`/api/phone-services/${id}`" topic="phone-services" :facts="facts" :title="it => `送达 ${it.number}`" :subtitle="it => it.partyName"
    :state="it => words.PhoneServiceState[it.state]">
    <template #texts="{ thing }">
      <el-alert v-if="thing.obstacle" class="line" type="warning" :closable="false" :title="thing.obstacle" :description="advice(thing.differs)" />
      <p class="line">
        <RouterLink :to="`/papers/${thing.paperId}`">{{ thing.title }}</RouterLink>，
        <RouterLink :to="`/${folders[thing.fileType]}/${thing.ownerId}`">所属事项</RouterLink>
      </p>
      <img class="line" :src="`/api/files/${thing.receiptId}`" alt="签名的送达回证">
    </template>
  </WorkflowPage>
</template>

<style scoped>
.line { margin-top: var(--gap-2); }
img { width: 100%; max-width: 620px; }
</style>
