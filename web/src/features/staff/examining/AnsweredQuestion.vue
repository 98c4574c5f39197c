<script setup lang="ts">
import { words } from '@/api/words'
import StateTag from '@/ui/StateTag.vue'
import { answerText, letterOf, type Question } from './questions'

/** A question after handing in; with its solution where the server gives one. */
defineProps<{ question: Question, place: number }>()
</script>

<template>
  <article>
    <p class="hint">
      第{{ place + 1 }}题 {{ words.ExamQuestionKind[question.kind].word }} {{ question.points }}分
      <StateTag v-if="typeof question.key?.earned === 'number'" :word="`得${question.key.earned}分`"
        :tone="question.key.earned === question.points ? 'good' : question.key.earned ? 'near' : 'bad'" />
    </p>
    <p><b>{{ question.stem }}</b></p>
    <template v-if="question.kind !== 'judgement'">
      <p v-for="(option, at) in question.options" :key="at">{{ letterOf(at) }}. {{ option }}</p>
    </template>
    <dl>
      <dt>作答</dt><dd>{{ answerText(question, question.given) || '未作答' }}</dd>
      <template v-if="question.key">
        <dt>{{ question.kind === 'caseAnalysis' ? '参考答案' : '答案' }}</dt><dd>{{ answerText(question, question.key.solution) }}</dd>
        <template v-if="question.key.explanation"><dt>解析</dt><dd>{{ question.key.explanation }}</dd></template>
        <template v-if="question.key.comment"><dt>评语</dt><dd>{{ question.key.comment }}</dd></template>
      </template>
    </dl>
  </article>
</template>

<style scoped>
article { padding: var(--gap-3) 0; border-top: 1px solid var(--line); overflow-wrap: anywhere; }
p { margin: var(--gap-1) 0; }
b, dd { white-space: pre-wrap; }
dl { display: grid; grid-template-columns: 5em minmax(0, 1fr); gap: var(--gap-1); margin: var(--gap-2) 0 0; padding: var(--gap-2); background: var(--page); }
</style>
