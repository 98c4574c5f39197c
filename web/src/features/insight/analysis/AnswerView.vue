<script setup lang="ts">
import { defineAsyncComponent } from 'vue'
import AnswerFigures from './AnswerFigures.vue'
import AnswerMap from './AnswerMap.vue'
import AnswerNames from './AnswerNames.vue'
import AnswerPivot from './AnswerPivot.vue'
import AnswerTable from './AnswerTable.vue'
import type { Analysed } from './question'

/** Shows an answer in its chosen shape, such as a chart or a table. The view fills its parent column. */
defineProps<{ answer: Analysed }>()
const AnswerChart = defineAsyncComponent(() => import('./AnswerChart.vue'))
</script>

<template>
  <AnswerFigures v-if="answer.shape === 'figure'" :answer="answer" />
  <AnswerNames v-else-if="answer.shape === 'names'" :answer="answer" />
  <AnswerTable v-else-if="answer.shape === 'table'" :answer="answer" />
  <p v-else-if="!answer.plot.series.some(one => one.cells.some(cell => cell?.rows))" class="nothing hint">该范围内无记录，请更换时段或地区。</p>
  <AnswerPivot v-else-if="answer.shape === 'pivot'" :answer="answer" />
  <AnswerMap v-else-if="answer.shape === 'map'" :answer="answer" />
  <AnswerChart v-else :answer="answer" />
</template>

<style scoped>
.nothing {
  display: flex; flex: 1; align-items: center; justify-content: center; padding: var(--gap-3); border: 1px dashed #cfd7d3; border-radius: var(--radius);
}
</style>
