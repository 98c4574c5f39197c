<script setup lang="ts">
import { useRoute } from 'vue-router'
import { get } from '@/api/client'
import { words } from '@/api/words'
import FileLinks from '@/ui/FileLinks.vue'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { shortText } from '@/ui/format'

const id = String(useRoute().params.id)
const { data: fate, reload } = useLoad(async () => (await get('/api/third-party-findings', { findingId: id })).items[0])
useLive(['third-party-findings', 'clues'], () => void reload())
</script>

<template>
  <WorkflowPage :path="`/api/third-party-findings/${id}`" topic="third-party-findings" :title="it => it.target" :subtitle="it => it.place"
    :state="it => (fate ? words.FindingFate[fate.fate] : words.ThirdPartyFindingState[it.state])"
    :initial="it => ({ target: it.target, place: it.place, content: it.content })"
    :facts="it => [['机构', `${it.bodyName} ${it.reportedBy}`], ['发现时间', shortText(it.foundAt)], ['环境要素', words.FindingElement[it.element].word],
      ['发现的问题', it.content], ['生态环境局的答复', fate?.reply]]">
    <template #default="{ thing }">
      <FileLinks :ids="thing.fileIds" />
      <p v-if="fate?.clueId" class="gap-above"><RouterLink :to="`/clues/${fate.clueId}`">打开线索</RouterLink></p>
    </template>
  </WorkflowPage>
</template>
