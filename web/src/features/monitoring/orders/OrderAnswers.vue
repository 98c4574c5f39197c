<script setup lang="ts">
import DateTimeText from '@/ui/DateTimeText.vue'
import StateTag from '@/ui/StateTag.vue'
import type { StateWord } from '@/ui/tone'
import { plainText, shortText, sizeText } from '@/ui/format'
import type { OrderAnswerView } from './order'

/** The enterprise's answers, newest first, each with its outcome. */
defineProps<{ answers: readonly OrderAnswerView[], waiting: boolean, dueAt: string }>()
const outcomes: Record<string, StateWord> = {
  accepted: { word: '已采纳', tone: 'good' }, sentBack: { word: '已退回', tone: 'orange' }, upheld: { word: '核实为超标', tone: 'bad' },
  withdrawn: { word: '已撤销', tone: 'paused' },
}
</script>

<template>
  <p v-if="!answers.length" class="hint">企业尚未反馈{{ waiting ? `，期限 ${shortText(dueAt)}` : '' }}。</p>
  <article v-for="answer in answers" :key="answer.id" class="answer in-column-close">
    <p class="in-row">
      <b>{{ answer.causeName }}</b> <StateTag v-if="answer.late" word="逾期反馈" tone="near" /> <StateTag v-if="answer.outcome"
        v-bind="outcomes[answer.outcome]!" />
      <StateTag v-else word="待核查" tone="blue" />
      <span class="hint"><DateTimeText :value="answer.at" /> · {{ answer.personName }}</span>
    </p>
    <p class="text written">{{ plainText(answer.text) }}</p>
    <p class="text written"><span class="hint">措施：</span>{{ plainText(answer.measures) }}</p>
    <ul v-if="answer.marks.length" aria-label="标记">
      <li v-for="(mark, at) in answer.marks" :key="at">
        <StateTag :word="mark.name" /> <DateTimeText :value="mark.from" /> 至
        <DateTimeText :value="mark.to" /> <span class="hint">{{ plainText(mark.note) }}</span>
      </li>
    </ul>
    <ul v-if="answer.files.length" aria-label="附件">
      <li v-for="file in answer.files" :key="file.id">
        <a :href="`/api/files/${file.id}`" target="_blank">{{ plainText(file.name) }}</a> <span class="hint">{{ sizeText(file.size) }}</span>
      </li>
    </ul>
    <p v-if="answer.outcomeReason" class="opinion">
      核查意见（{{ answer.outcomeBy }}，<DateTimeText :value="answer.outcomeAt" />）：{{ plainText(answer.outcomeReason) }}
    </p>
  </article>
</template>

<style scoped>
.answer { padding-bottom: var(--gap-3); margin-bottom: var(--gap-3); border-bottom: 1px solid var(--line); }
ul { list-style: none; margin: 0; padding: 0; display: flex; flex-direction: column; gap: 4px; }
.opinion { padding: var(--gap-2) var(--gap-3); border-left: 3px solid var(--accent); background: var(--accent-soft); }
</style>
