<script setup lang="ts">
import { computed } from 'vue'
import { isFinding, type FormAnswer, type FormQuestion } from '@/ui/answers'
import { blanksOf, factsOffered, fillingBlank, statement, togglingFact, wordingOf, wordingText, writingOwn, type Change } from '@/ui/findings'
import Entry from '../ui/Entry.vue'

/** The observation for a question, chosen from a list or in the officer's words, with the resulting sentence. The checklist editor shows it too. */
const { question, given } = defineProps<{ question: FormQuestion, given: FormAnswer, change: (made: Change) => Promise<unknown> }>()
const finding = computed(() => isFinding({ question, answer: given }))
const facts = computed(() => factsOffered(question, given.answer))
const wording = computed(() => wordingOf(question, given))
const blanks = computed(() => blanksOf(question, given.answer, wording.value))
const text = computed(() => statement(question, { ...given, note: wordingText(question, given.answer, wording.value) }))
const mustWrite = computed(() => finding.value && wording.value.facts.length === 0)
</script>

<template>
  <template v-if="facts.length">
    <p class="hint">{{ finding ? '现场情形（可多选）' : '点击已查实的情形，写入笔录' }}</p>
    <div class="fact-choices">
      <button v-for="{ label } in facts" :key="label" type="button" class="option" :aria-pressed="wording.facts.includes(label)"
        @click="change(togglingFact(question, label))">{{ label }}</button>
    </div>
  </template>
  <div v-if="blanks.length" class="blanks">
    <Entry v-for="one in blanks" :key="one.name" :label="one.name" :value="one.text" :save="typed => change(fillingBlank(question, one.name, typed))" />
  </div>
  <Entry :label="mustWrite ? `${facts.length ? '如均不符合，请填写' : ''}现场情况` : '补充说明（选填）'" :value="wording.own" :lines="mustWrite ? 2 : 1"
    :placeholder="mustWrite ? '请完整描述位置、对象和状况' : undefined" :save="typed => change(writingOwn(question, typed))" />
  <p v-if="finding && text" class="stated"><span class="hint">笔录表述</span><b>{{ text }}</b></p>
</template>
