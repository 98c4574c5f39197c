<script setup lang="ts">
import { useRoute } from 'vue-router'
import { words } from '@/api/words'
import ChangeTable from '@/ui/correct/ChangeTable.vue'
import ConsequenceList from '@/ui/correct/ConsequenceList.vue'
import FileLinks from '@/ui/FileLinks.vue'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { plainText, shortText } from '@/ui/format'

const id = String(useRoute().params.id)
</script>

<template>
  <WorkflowPage :path="`/api/corrections/${id}`" topic="corrections" :title="it => it.row.summary" :subtitle="it => it.row.title"
    :state="it => words.CorrectionState[it.row.state]" :looks="{ approve: { primary: true }, refuse: { danger: true } }"
    :facts="it => [
      ['申请人', `${it.row.askedBy}，${shortText(it.row.askedAt)}`], ['批准人', it.row.decidedBy], ['原因', words.CorrectionCause[it.row.cause].word],
      ['需批准的原因', it.approvalWhy], ['说明', it.row.reason],
    ]">
    <template #default="{ thing }">
      <p class="ways">
        <RouterLink :to="thing.path">打开{{ thing.row.kind }}：{{ plainText(thing.row.title) }} ›</RouterLink>
        <FileLinks v-if="thing.fileIds.length" :ids="thing.fileIds" />
      </p>
      <template v-if="thing.changes.length"><h3 class="subheading">更正事项</h3><ChangeTable :rows="thing.changes" /></template>
      <h3 class="subheading">关联影响</h3>
      <ConsequenceList :items="thing.consequences" :withdraws="thing.purpose === 'withdraw'" />
    </template>
  </WorkflowPage>
</template>

<style scoped>
.ways { display: flex; flex-wrap: wrap; gap: var(--gap-4); margin-top: var(--gap-3); }
</style>
