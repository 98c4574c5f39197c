<script setup lang="ts">
import { computed } from 'vue'
import type { FormAnswer, FormQuestion } from './answers'
import { blanksOf, factsOffered, fillingBlank, togglingFact, wordingOf, wordingText, writingOwn, type Change } from './findings'

/** The observation for a question: in the officer's own words and, where `offers` is set, chosen from the facts of the checklist. */
const { question, given, offers } = defineProps<{ question: FormQuestion, given: FormAnswer, offers: boolean }>()
const emit = defineEmits<{ change: [change: Change] }>()
const facts = computed(() => offers ? factsOffered(question, given.answer) : [])
const wording = computed(() => wordingOf(question, given))
</script>

<template>
  <div v-if="facts.length" role="group" :aria-label="`${question.question}：现场情形`">
    <el-checkbox v-for="{ label } in facts" :key="label" :model-value="wording.facts.includes(label)" class="fact"
      @update:model-value="emit('change', togglingFact(question, label))">{{ label }}</el-checkbox>
  </div>
  <el-input v-for="{ name, text } in blanksOf(question, given.answer, wording)" :key="name" :model-value="text" :aria-label="name" placeholder="必填"
    @update:model-value="typed => emit('change', fillingBlank(question, name, typed))">
    <template #prepend>{{ name }}</template>
  </el-input>
  <el-input :model-value="wording.own" type="textarea" :rows="2" :placeholder="wording.facts.length ? '补充说明（选填）' : '现场情况：具体问题、位置、持续时间'"
    :aria-label="`${question.question}：所见情况`" @update:model-value="typed => emit('change', writingOwn(question, typed))" />
  <p v-if="wording.facts.length"><span class="hint">笔录表述：</span>{{ wordingText(question, given.answer, wording) }}</p>
</template>

<style scoped>
.fact { height: auto; min-height: 32px; white-space: normal; }
</style>
