<script setup lang="ts">
import { useRoute } from 'vue-router'
import { words } from '@/api/words'
import FileLinks from '@/ui/FileLinks.vue'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { shortText } from '@/ui/format'
import RepairOutlook from './RepairOutlook.vue'

const id = String(useRoute().params.id)
</script>

<template>
  <WorkflowPage :path="`/api/credit-repairs/${id}`" topic="credit-repairs" :title="one => one.party" :subtitle="one => `申请修复 ${one.number}`"
    :state="one => words.CreditRepairState[one.state]" :due="one => one.dueAt" :looks="{ grant: { confirm: '准予修复后，该决定立即停止公示。' } }"
    :facts="one => [['申请时间', shortText(one.askedAt)], ['守信承诺', '已作出'], ['履行和改正情况', one.statement], ['答复', one.answer]]">
    <template #default="{ thing }">
      <RepairOutlook v-if="thing.state === 'asked'" :publication-id="thing.publicationId" />
      <p class="links">
        <RouterLink :to="`/publication/${thing.publicationId}`">公开的决定</RouterLink>
        <FileLinks :ids="thing.fileIds" />
      </p>
    </template>
  </WorkflowPage>
</template>

<style scoped>
.links { display: flex; flex-wrap: wrap; gap: var(--gap-4); margin-top: var(--gap-3); }
</style>
