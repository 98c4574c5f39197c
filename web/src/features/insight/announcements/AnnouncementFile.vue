<script setup lang="ts">
import { useRoute } from 'vue-router'
import { words } from '@/api/words'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { plainText, shortText } from '@/ui/format'

const id = String(useRoute().params.id)
</script>

<template>
  <WorkflowPage :path="`/api/announcements/${id}`" topic="announcements" :title="one => words.AnnouncementKind[one.kind].word" :subtitle="one => one.title"
    :state="one => words.AnnouncementState[one.state]" :facts="one => [['发布时间', shortText(one.postedAt)], ['公告至', one.lastDay]]"
    :looks="{ takeDown: { danger: true } }">
    <template #default="{ thing }">
      <p class="text">{{ plainText(thing.text) }}</p>
      <p v-if="thing.state === 'ran'">公告期已满。请在案件中登记送达：方式选择公告送达，日期填写本公告的发布日期。</p>
      <p><RouterLink :to="`/cases/${thing.caseId}`">案件</RouterLink></p>
    </template>
  </WorkflowPage>
</template>

<style scoped>
.text { margin: var(--gap-4) 0; white-space: pre-wrap; line-height: 1.8; }
</style>
