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
    <p class="hint">{{ finding ? '看到的是哪种情况？可以多选' : '查实了的，点一下写入笔录' }}</p>
    <div class="fact-choices">
      <button v-for="{ label } in facts" :key="label" type="button" class="option" :aria-pressed="wording.facts.includes(label)"
        @click="change(togglingFact(question, label))">{{ label }}</button>
    </div>
  </template>
  <div v-if="blanks.length" class="blanks">
    <Entry v-for="one in blanks" :key="one.name" :label="one.name" :value="one.text" :save="typed => change(fillingBlank(question, one.name, typed))" />
  </div>
  <Entry :label="mustWrite ? `${facts.length ? '都不是的，写下' : ''}看到了什么` : '补充，可以不写'" :value="wording.own" :lines="mustWrite ? 2 : 1"
    :placeholder="mustWrite ? '写成完整的一句：哪里、什么、怎么样' : undefined" :save="typed => change(writingOwn(question, typed))" />
  <p v-if="finding && text" class="stated"><span class="hint">笔录里这样写</span><b>{{ text }}</b></p>
</template>
