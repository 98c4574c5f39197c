<script setup lang="ts">
import { useRoute } from 'vue-router'
import { words } from '@/api/words'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { shortText } from '@/ui/format'
import PaperToRead from './PaperToRead.vue'

const id = String(useRoute().params.id)
</script>

<template>
  <WorkflowPage :path="`/api/countersignatures/${id}`" topic="countersignatures" :title="it => `签名：${it.title}`" :subtitle="it => it.number ?? ''"
    :state="it => words.CountersignatureState[it.state]" :looks="{ sign: { primary: true } }"
    :facts="it => [['签名人', `${it.signer}（${it.capacity}）`], ['提请', `${it.askedBy} ${shortText(it.askedAt)}`], ['理由', it.reason]]">
    <template #default="{ thing }">
      <p v-if="thing.capacity === '机关负责人' && thing.title === '行政检查审批表'" class="hint">签名即表示同意实施检查，签名页上将予以载明。</p>
      <PaperToRead :id="thing.paperId"><RouterLink to="/signature">我的签名 ›</RouterLink></PaperToRead>
    </template>
  </WorkflowPage>
</template>
