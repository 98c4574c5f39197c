<script setup lang="ts">
import { useRoute } from 'vue-router'
import { words } from '@/api/words'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { today } from '@/ui/format'

const id = String(useRoute().params.id)
</script>

<template>
  <WorkflowPage :path="`/api/joint-letters/${id}`" topic="joint-letters" :title="one => `致${one.recipient}`" :subtitle="one => `${one.party} ${one.decision}`"
    :state="one => words.JointLetterState[one.state]" :due="one => one.replyBy"
    :other-due="one => one.state === 'recalling' ? one.recallBy : null" :initial="() => ({ repliedOn: today() })"
    :facts="one => [
      ['建议采取的措施', one.measures], ['措施的依据', one.basis], ['文号', one.number], ['回复期限', one.replyBy], ['回复日期', one.repliedOn],
      ['对方采取的措施', one.reply], ['停止的原因', one.recallReason],
    ]">
    <template #default="{ thing }">
      <p class="in-row-wide gap-above">
        <RouterLink :to="`/publication/${thing.publicationId}`">所依据的决定</RouterLink>
        <a v-for="(file, at) in thing.fileIds" :key="file" :href="`/api/files/${file}`" download>复函{{ at + 1 }}</a>
      </p>
    </template>
  </WorkflowPage>
</template>
