<script setup lang="ts">
import { computed, ref } from 'vue'
import {
  answerText, asked, choicesOf, chosen, entries, isConcentration, isFinding, isTime, mostEntries, positionOf, rangeText, takesNumber, tapped, typedPosition,
  grouped, wrong, type FormAnswer, type FormDefinition, type FormQuestion,
} from './answers'
import FindingFields from './FindingFields.vue'
import { answering, type Change } from './findings'
import TimeAnswer from './TimeAnswer.vue'
import { halfWidth } from './format'

/** The questions of a form, to be answered. A finding requires a description, and a photo where the form says so. */
const props = defineProps<{
  form: FormDefinition
  /** Counts the photos of a question. Without this prop, no photos are requested. */
  photos?: (question: string) => number
  /** Whether an officer is answering, who may choose among the facts of a finding. */
  offersFacts?: boolean
}>()
const emit = defineEmits<{ photo: [] }>()
const answers = defineModel<FormAnswer[]>({ required: true })

const questions = computed(() => asked(props.form, answers.value))
const groups = computed(() => grouped(questions.value.filter(({ question }) => props.photos || question.answerType !== 'photo')))
const numberHint = (question: FormQuestion) => question.range ? rangeText(question.range)
  : isConcentration(question) ? '数值；低于检出限时填 0.05L 或未检出' : question.unit ? '数值' : '数值和单位'

const unlocatedId = ref('')
const locate = (question: FormQuestion) => navigator.geolocation.getCurrentPosition(
  ({ coords }) => { set(question, positionOf(coords)); unlocatedId.value = '' },
  () => { unlocatedId.value = question.id }, { enableHighAccuracy: true, timeout: 15_000 })

function change(question: FormQuestion, edit: Change) {
  const existingAnswer = answers.value.find(one => one.itemId === question.id)
  const blank = { itemId: question.id, answer: '', note: '' }
  if (existingAnswer) Object.assign(existingAnswer, edit(existingAnswer))
  else answers.value.push({ ...blank, ...edit(blank) })
}

const set = (question: FormQuestion, answer: string) => change(question, answering(question, answer))
</script>

<template>
  <section v-for="items in groups" :key="items[0]!.question.id" class="in-column">
    <h3>{{ items[0]!.question.group }}</h3>
    <article v-for="{ question, answer } in items" :key="question.id" class="item">
      <p :class="{ question: question.answerType !== 'note' }">{{ question.question }}<span v-if="question.key" class="must"> 必答</span></p>
      <p class="hint">{{ question.how }}<template v-if="question.article">（{{ question.article }}）</template></p>
      <div v-if="choicesOf(question).length" class="choices" :role="question.answerType === 'several' ? 'group' : 'radiogroup'" :aria-label="question.question">
        <button v-for="[key, word] in choicesOf(question)" :key="key" type="button" :role="question.answerType === 'several' ? 'checkbox' : 'radio'"
          :aria-checked="chosen(answer?.answer).includes(key)" :class="{ no: isFinding({ question, answer }) }"
          @click="set(question, tapped(question, answer?.answer, key))">
          {{ word }}
        </button>
      </div>
      <el-input v-else-if="question.answerType === 'number'" :model-value="answer?.answer" :aria-label="question.question"
        :inputmode="isConcentration(question) ? 'text' : 'decimal'" :placeholder="numberHint(question)"
        @update:model-value="text => set(question, takesNumber(question) ? halfWidth(text) : text)">
        <template v-if="question.unit" #append>{{ question.unit }}</template>
      </el-input>
      <TimeAnswer v-else-if="isTime(question)" :question="question" :label="question.question" :model-value="answer?.answer ?? ''"
        @update:model-value="text => set(question, text)" />
      <el-input v-else-if="question.answerType === 'position'" :model-value="answer?.answer" :aria-label="question.question" placeholder="经度,纬度"
        @update:model-value="text => set(question, text)" @change="text => set(question, typedPosition(text))">
        <template #append><el-button @click="locate(question)">用现在的位置</el-button></template>
      </el-input>
      <p v-else-if="question.answerType === 'repeat'">
        <el-input-number :model-value="answer?.answer ? entries(answer.answer) : undefined" :min="0" :max="mostEntries" :precision="0"
          :aria-label="`${question.question}：项数`" placeholder="项数" @update:model-value="count => set(question, String(count ?? ''))" />
        <span class="hint"> 项，需逐项填写</span>
      </p>
      <el-input v-else-if="question.answerType === 'text'" :model-value="answer?.answer" :aria-label="question.question" placeholder="所见情况"
        @update:model-value="text => set(question, text)" />
      <p v-if="question.answerType === 'several'" class="hint">可多选。</p>
      <p v-if="question.default && !answer?.answer">
        <button type="button" class="as-link" @click="set(question, question.default)">填入：{{ answerText(question, question.default) }}</button>
      </p>
      <p v-if="unlocatedId === question.id" class="wrong fault">未获取到位置，请允许浏览器定位，或直接填写。</p>
      <p v-if="wrong({ question, answer }, questions)" class="wrong fault">{{ wrong({ question, answer }, questions) }}</p>
      <FindingFields v-if="answer && (answer.note || isFinding({ question, answer }))" :question="question" :given="answer" :offers="offersFacts"
        @change="made => change(question, made)" />
      <p v-if="photos && (question.answerType === 'photo' || (question.evidenceOnNo && isFinding({ question, answer })))">
        <button type="button" class="as-link" @click="emit('photo')">{{ photos(question.id) ? `已有照片 ${photos(question.id)} 张，继续拍摄` : '拍照取证' }}</button>
      </p>
    </article>
  </section>
</template>

<style scoped>
.item { display: flex; flex-direction: column; gap: 6px; padding-bottom: var(--gap-3); border-bottom: 1px solid var(--line); }
.question { font-weight: 600; }
.must { color: var(--overdue-text); font-size: 12px; font-weight: 400; }
.choices { display: grid; grid-template-columns: repeat(3, 1fr); gap: var(--gap-2); max-width: 420px; }
.choices button { min-height: 48px; border: 1px solid var(--line); border-radius: var(--radius); background: var(--surface); cursor: pointer; font-size: 16px; }
.choices button[aria-checked=true] { border-color: var(--accent); background: var(--accent-soft); color: var(--accent); font-weight: 600; }
.choices button.no[aria-checked=true] { border-color: var(--overdue); background: #fbeeec; color: var(--overdue-text); }
</style>
