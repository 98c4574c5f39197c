<script setup lang="ts">
import type { FormQuestion } from './answers'

/** Picks a day, a time or both, in the format of an answer to a question. */
defineProps<{ question: FormQuestion, label: string }>()
const answer = defineModel<string>({ required: true })
const setAnswer = (text: string | null) => { answer.value = text ?? '' }
</script>

<template>
  <span>
    <el-time-picker v-if="question.answerType === 'time'" :model-value="answer" :aria-label="label" format="HH:mm" value-format="HH:mm"
      @update:model-value="setAnswer" />
    <el-date-picker v-else-if="question.answerType === 'moment'" :model-value="answer.replace('T', ' ')" type="datetime" :aria-label="label"
      format="YYYY-MM-DD HH:mm" value-format="YYYY-MM-DD HH:mm" @update:model-value="(text: string | null) => setAnswer(text && text.replace(' ', 'T'))" />
    <el-date-picker v-else :model-value="answer" :aria-label="label" value-format="YYYY-MM-DD" @update:model-value="setAnswer" />
  </span>
</template>
