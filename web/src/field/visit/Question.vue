<script setup lang="ts">
import { computed } from 'vue'
import { useRoute } from 'vue-router'
import { asked, choicesOf, evidenceWords, isFinding, tapped } from '@/ui/answers'
import { answering, saidText, type Change } from '@/ui/findings'
import { isoText } from '@/ui/format'
import { now } from '../link/clock'
import { changeAnswer } from '../notebook/changeAnswer'
import { answerOf, askedMeasurement, changed, gauged } from '../notebook/gauge'
import { isPictured, lacksOfAnswer, lapsedText } from '../notebook/lacks'
import type { Notebook } from '../notebook/notebook'
import type { Measurement } from '../notebook/notes'
import Icon from '../ui/Icon.vue'
import Screen from '../ui/Screen.vue'
import AnswerInput from './AnswerInput.vue'
import ExhibitCard from './ExhibitCard.vue'
import Gauge from './Gauge.vue'
import Outlook from './Outlook.vue'
import QuestionCapture from './QuestionCapture.vue'
import Seen from './Seen.vue'

/** One question in full: how to check it, its measurement and evidence, and what a finding may lead to. */
const { book } = defineProps<{ book: Notebook }>()
const [id, here] = [String(useRoute().params.item), `/visits/${book.id}`]
const questions = computed(() => book.form ? asked(book.form, book.visit.content.answers) : [])
const at = computed(() => questions.value.findIndex(one => one.question.id === id))
const question = questions.value[at.value]?.question
const ownAnswer = computed(() => questions.value[at.value]?.answer)
const finding = computed(() => !!question && isFinding({ question, answer: ownAnswer.value }))
const exhibits = computed(() => book.visit.exhibits.filter(one => one.itemId === id))
const lacks = computed(() => ownAnswer.value?.answer && book.writes ? lacksOfAnswer(question!, ownAnswer.value, isPictured(book, id), questions.value) : [])
const back = `${here}/groups/${id}`
const evidenceText = question?.evidence.flatMap(kind => evidenceWords[kind] ?? []).join('、')

const lapseWarning = computed(() => question && lapsedText({ question, answer: ownAnswer.value }, now()))

const change = (made: Change) => changeAnswer(book, question!, made)
const save = (answer: string) => change(answering(question!, answer))
const choose = (choice: string) => change(before => answering(question!, tapped(question!, before.answer, choice))(before))

const outlets = book.setting.job.outlets.filter(outlet => outlet.factors.some(factor => factor.code === question?.factor))
const measurementAt = (outlet: typeof outlets[number] | undefined) => askedMeasurement(book.visit.content.measurements, isoText(now()), question!, outlet)
const findMeasurement = () => book.visit.content.measurements.find(one => one.gauging?.itemId === id)
const measurement = computed(() => question?.factor ? findMeasurement() ?? measurementAt(outlets[0]) : undefined)

// Where the phone converts the value, the officer is told to enter it unconverted.
const instruction = computed(() => measurement.value && gauged(book.setting.job, measurement.value).reference !== undefined
  ? '请填写仪器上未折算的实测值和氧含量，系统自动折算' : question?.how)

async function measure(edit: (was: Measurement) => Partial<Measurement>) {
  await book.write(({ measurements }) => {
    const was = findMeasurement() ?? measurementAt(outlets[0])
    const updated = changed(was, edit(was), isoText(now()))
    return { measurements: [...measurements.filter(one => one.gauging?.itemId !== id), updated] }
  })
  await save(answerOf(book.setting.job, question!, findMeasurement()!))
}

const switchOutlet = (outlet: typeof outlets[number]) => measure(was => {
  const { point, gauging } = measurementAt(outlet)
  return { point, gauging: { ...was.gauging!, outletId: gauging.outletId } }
})
</script>

<template>
  <Screen :title="at < 0 ? '本题无需作答' : `第 ${at + 1} 题，共 ${questions.length} 题`" :back="back" white>
    <template #aside><RouterLink :to="here" class="plain"><Icon name="list" />目录</RouterLink></template>
    <div v-if="question && at >= 0" class="pad">
      <h2>{{ question.question }}</h2>
      <p v-if="instruction || evidenceText" class="hint">{{ [instruction, evidenceText && `取证：${evidenceText}`].filter(Boolean).join('。') }}</p>
      <template v-if="measurement">
        <div v-if="outlets.length > 1" class="chips">
          <button v-for="one in outlets" :key="one.id" type="button" class="chip" :aria-pressed="one.name === measurement.point" @click="switchOutlet(one)">
            {{ one.name }}
          </button>
        </div>
        <Gauge :book="book" :measurement="measurement" :change="measure" />
      </template>
      <AnswerInput v-else :question="question" :answer="ownAnswer?.together ? '' : ownAnswer?.answer" :choose="choose" :save="save" />
      <p v-if="ownAnswer?.answer && choicesOf(question).length" class="line">
        <span>已答：{{ saidText({ question, answer: ownAnswer }) }}</span><button type="button" class="plain" @click="save('')">未检查，清除答案</button>
      </p>
      <Seen v-if="ownAnswer?.answer && (finding || ownAnswer.note || !['text', 'repeat'].includes(question.answerType))" :question="question" :given="ownAnswer"
        :change="change" />
      <p v-if="lapseWarning" class="note">{{ lapseWarning }}</p>
      <b v-for="lack in lacks" :key="lack" class="near">{{ lack }}</b>
      <ExhibitCard v-for="one in exhibits" :key="one.fileId" :book="book" :exhibit="one" />
      <div class="pair">
        <QuestionCapture :book="book" :item="{ question, answer: ownAnswer }" medium="photo" />
        <QuestionCapture :book="book" :item="{ question, answer: ownAnswer }" medium="film" />
      </div>
      <Outlook v-if="finding" :book="book" :question="question" />
      <RouterLink v-if="question.article" :to="{ path: '/law', query: { q: question.article } }" class="line plain basis">
        依据：{{ question.article }}<Icon name="next" :size="18" />
      </RouterLink>
    </div>
    <template #actions><RouterLink :to="back" class="button filled" replace>回到本组</RouterLink></template>
  </Screen>
</template>

<style scoped>
.basis { justify-content: space-between; border-top: 1px solid var(--line); }
</style>
