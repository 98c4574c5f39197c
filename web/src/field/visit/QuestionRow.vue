<script setup lang="ts">
import { computed } from 'vue'
import { answerText, choicesOf, chosen, isFinding, tapped, type FormAnswer, type FormQuestion } from '@/ui/answers'
import { answering, factsOffered, type Change } from '@/ui/findings'
import AnswerInput from './AnswerInput.vue'
import Seen from './Seen.vue'

/** One question in the list of its group. The checklist editor shows it too, so it uses only the styles of field.css. */
const { question, given = undefined, change } = defineProps<{
  question: FormQuestion
  given?: FormAnswer
  change: (made: Change) => Promise<unknown>
  lacks: string[]
  /** Whether the answer is typed on the question's own page. */
  folded?: boolean
}>()
const emit = defineEmits<{ open: [] }>()
const hasFinding = computed(() => isFinding({ question, answer: given }))
const showsWording = computed(() => !!given?.answer
  && (hasFinding.value || !!given.note || (!given.together && factsOffered(question, given.answer).length > 0)))
const choose = (choice: string) => change(before => answering(question, tapped(question, before.answer, choice))(before))
</script>

<template>
  <section class="check-row" :class="{ finding: hasFinding }" :aria-label="question.question">
    <div class="asking" :class="{ stacked: question.answerType !== 'yes_no_na' && choicesOf(question).length }">
      <button type="button" class="wording" @click="emit('open')">
        {{ question.question }}<b v-if="given?.together" class="good">未发现问题</b>
        <span v-if="question.answerType === 'several'" class="hint">可多选</span>
      </button>
      <div v-if="choicesOf(question).length" class="options">
        <button v-for="[choice, word] in choicesOf(question)" :key="choice" type="button" class="option"
          :aria-pressed="!given?.together && chosen(given?.answer).includes(choice)" @click="choose(choice)">{{ word }}</button>
      </div>
      <button v-else-if="folded" type="button" class="plain value" @click="emit('open')">
        {{ given?.answer ? answerText(question, given.answer) : question.key ? '填写' : '选填' }}
      </button>
      <slot name="beside" />
    </div>
    <AnswerInput v-if="!folded && !choicesOf(question).length" :question="question" :answer="given?.answer" :choose="choose"
      :save="answer => change(answering(question, answer))" />
    <button v-else-if="!folded && question.default && !given?.answer" type="button" class="chip" @click="change(answering(question, question.default))">
      填入：{{ answerText(question, question.default) }}
    </button>
    <Seen v-if="given && showsWording" :question="question" :given="given" :change="change" />
    <b v-for="lack in lacks" :key="lack" class="near">{{ lack }}</b>
    <slot />
  </section>
</template>
