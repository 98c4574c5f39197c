<script setup lang="ts">
import { words } from '@/api/words'
import StateTag from '@/ui/StateTag.vue'
import { dayText, plainText } from '@/ui/format'
import type { CaseFileView } from './case'

/** The further visits of a case, and what came back from each. */
defineProps<{ visits: CaseFileView['visits'] }>()
</script>

<template>
  <section v-if="visits.length" class="card" aria-label="再次检查">
    <h2 class="gap-below">再次检查</h2>
    <p v-for="visit in visits" :key="visit.taskId">
      <b>{{ words.VisitPurpose[visit.purpose].word }}</b> {{ dayText(visit.askedOn) }}申请
      <RouterLink :to="`/tasks/${visit.taskId}`">{{ visit.taskNumber }}</RouterLink>
      <span class="hint">{{ plainText(visit.matter) }}</span>
      <template v-if="visit.inspectionId">
        <StateTag v-if="visit.found === null" word="已采样，结果见任务" tone="blue" />
        <StateTag v-else :word="visit.found ? '发现违法行为' : '未发现违法行为'" :tone="visit.found ? 'bad' : 'good'" />
        <RouterLink :to="`/inspections/${visit.inspectionId}`">笔录已入卷</RouterLink>
      </template>
      <StateTag v-else word="笔录未入卷" tone="blue" />
    </p>
  </section>
</template>

<style scoped>
p { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-2); padding: 2px 0; font-size: 13px; }
</style>
