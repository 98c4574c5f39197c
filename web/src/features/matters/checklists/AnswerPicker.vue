<script setup lang="ts">
import { choicesOf, isTime, type FormQuestion } from '@/ui/answers'
import TimeAnswer from '@/ui/TimeAnswer.vue'
import { halfWidth } from '@/ui/format'

/** Picks one possible answer to a question, for use in a condition or as the question's usual answer. */
defineProps<{ question: FormQuestion, label: string }>()
const answer = defineModel<string>({ required: true })
</script>

<template>
  <el-select v-if="choicesOf(question).length" :model-value="answer" :aria-label="label" placeholder="请选择" clearable
    @update:model-value="(value?: string) => { answer = value ?? '' }">
    <el-option v-for="[value, word] in choicesOf(question).filter(([one]) => one)" :key="value" :value="value" :label="word" />
  </el-select>
  <TimeAnswer v-else-if="isTime(question)" v-model="answer" :question="question" :label="label" />
  <el-input v-else :model-value="answer" :aria-label="label"
    @update:model-value="text => { answer = question.answerType === 'text' ? text : halfWidth(text) }" />
</template>
