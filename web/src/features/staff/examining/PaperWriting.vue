<script setup lang="ts">
import { useIntervalFn } from '@vueuse/core'
import { computed, ref, watch } from 'vue'
import { call } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import { perform, confirmAction, showProblem } from '@/ui/feedback'
import { plainText, toMillis } from '@/ui/format'
import { useAnswers } from './answers'
import { letterOf } from './questions'

const props = defineProps<{ paper: Schemas['ShowSittingView'], reload: () => Promise<void> }>()
const { id } = props.paper.sitting

// Time is counted from the server's last reported time, so it does not matter if this machine's clock is wrong or is changed.
let clockOffset = 0
const serverNow = () => performance.now() + clockOffset
const secondsLeft = ref(0)
const updateCountdown = () => { secondsLeft.value = Math.max(0, Math.ceil((toMillis(props.paper.endsAt) - serverNow()) / 1000)) }
watch(() => props.paper.now, serverTime => { clockOffset = toMillis(serverTime) - performance.now(); updateCountdown() }, { immediate: true })
const clock = computed(() => [Math.floor(secondsLeft.value / 60), secondsLeft.value % 60].map(part => String(part).padStart(2, '0')).join(':'))

const { given, give, send, unsent, problem } = useAnswers(id, props.paper.questions, serverNow)
const isOver = computed(() => secondsLeft.value === 0 || problem.value?.code === 'sitting-over')
const answeredCount = computed(() => given.filter(text => text.trim()).length)

// When time is up, the server hands the paper in automatically. Each page polls for the result at a random interval.
useIntervalFn(updateCountdown, 250)
useIntervalFn(() => { if (isOver.value) void props.reload() }, 8_000 + Math.random() * 8_000)

function pickOption(place: number, letter: string) {
  const before = given[place]!
  const isMultiple = props.paper.questions[place]!.kind === 'multipleChoice'
  give(place, !isMultiple ? letter : before.includes(letter) ? before.replace(letter, '') : [...before, letter].sort().join(''))
}
const typeAnswer = (place: number, event: Event) => give(place, (event.target as HTMLTextAreaElement).value, secondsLeft.value > 10 ? 3_000 : 0)
const goTo = (place: number) => document.getElementById(`question-${place}`)?.scrollIntoView({ block: 'center' })

async function handIn() {
  // A phone has no room for the answer sheet, so the message lists the unanswered questions.
  const unanswered = given.flatMap((text, place) => (text.trim() ? [] : [place + 1]))
  const missing = unanswered.length ? `还有 ${unanswered.length} 道题未作答：第 ${unanswered.slice(0, 10).join('、')} 题${unanswered.length > 10 ? '等' : ''}。` : ''
  if (!await confirmAction(`${missing}交卷后无法修改。`, '交卷')) return
  await send()
  if (unsent.value && !isOver.value) return showProblem(problem.value)
  await perform(() => call('POST', `/api/sittings/${id}/hand-in`, { version: props.paper.version }))
  await props.reload()
}
</script>

<template>
  <div class="writing">
    <div class="questions">
      <h1>{{ plainText(paper.sitting.examTitle) }} <span class="hint">{{ plainText(paper.sitting.name) }}</span></h1>
      <fieldset v-for="(question, place) in paper.questions" :id="`question-${place}`" :key="place" class="card" :disabled="isOver"
        :aria-labelledby="`stem-${place}`">
        <p class="hint">
          第{{ place + 1 }}题 {{ words.ExamQuestionKind[question.kind].word }} {{ question.points }}分{{ question.kind === 'multipleChoice' ? '，全部选对才得分' : '' }}
        </p>
        <p :id="`stem-${place}`" class="stem">{{ question.stem }}</p>
        <label v-for="(option, at) in question.options" :key="at" :class="{ chosen: given[place]!.includes(letterOf(at)) }">
          <input :type="question.kind === 'multipleChoice' ? 'checkbox' : 'radio'" :name="`answer-${place}`" :checked="given[place]!.includes(letterOf(at))"
            @change="pickOption(place, letterOf(at))">
          {{ question.kind === 'judgement' ? '' : `${letterOf(at)}. ` }}{{ option }}
        </label>
        <textarea v-if="question.kind === 'caseAnalysis'" v-model="given[place]" rows="8" maxlength="5000" :aria-labelledby="`stem-${place}`"
          @input="typeAnswer(place, $event)" @blur="send" />
      </fieldset>
    </div>
    <aside class="card" aria-label="答题卡">
      <p class="clock" :class="{ near: secondsLeft < 300 }" role="timer"><span class="hint">剩余</span> {{ clock }}</p>
      <p v-if="isOver" role="status">答题结束，正在按已保存的作答交卷，可关闭本页。{{ unsent ? `有 ${unsent} 道题的改动未能及时保存。` : '' }}</p>
      <p v-else-if="problem" class="trouble" role="alert">
        {{ problem.title }}：{{ unsent }} 道题暂存在本机，恢复后自动补传。
        <a v-if="problem.status === 401" :href="`/sign-in?then=/sittings/${id}/paper`">重新登录</a>
      </p>
      <p v-else class="hint">已答 {{ answeredCount }} / {{ given.length }} 题，{{ unsent ? '正在保存' : '均已保存' }}</p>
      <div class="sheet">
        <button v-for="(text, place) in given" :key="place" type="button" :class="{ done: text.trim() }"
          :aria-label="`第${place + 1}题，${text.trim() ? '已答' : '未答'}`" @click="goTo(place)">
          {{ place + 1 }}
        </button>
      </div>
      <el-button type="primary" :disabled="isOver" @click="handIn">交卷</el-button>
    </aside>
  </div>
</template>

<style scoped>
.writing { display: grid; grid-template-columns: minmax(0, 1fr) 260px; align-items: start; gap: var(--gap-4); }
fieldset { min-width: 0; margin: var(--gap-3) 0 0; font-size: 16px; overflow-wrap: anywhere; }
p { margin: 0 0 var(--gap-2); }
.stem { font-weight: 600; white-space: pre-wrap; }
label { display: flex; align-items: center; gap: var(--gap-2); padding: var(--gap-2) var(--gap-3); border-radius: var(--radius); cursor: pointer; }
label:hover { background: var(--page); }
label.chosen { background: var(--accent-soft); }
input { flex: none; accent-color: var(--accent); }
textarea { width: 100%; padding: var(--gap-2); font: inherit; resize: vertical; }
aside { position: sticky; top: var(--gap-4); }
.clock { font-size: var(--text-figure); font-weight: 600; font-variant-numeric: tabular-nums; }
.near, .trouble { color: var(--overdue-text); }
.sheet { display: grid; grid-template-columns: repeat(auto-fill, 32px); gap: 6px; max-height: 50vh; margin-bottom: var(--gap-4); overflow: auto; }
.sheet button { height: 32px; padding: 0; border: 1px solid var(--ink-3); border-radius: var(--radius); background: none; cursor: pointer; }
.sheet .done { border-color: var(--accent); background: var(--accent); color: var(--surface); }

@media (max-width: 700px) {
  .writing { grid-template-columns: minmax(0, 1fr); }
  aside { top: 0; order: -1; display: flex; align-items: center; justify-content: space-between; gap: var(--gap-2); padding: var(--gap-2); }
  aside p { margin: 0; }
  .clock { white-space: nowrap; }
  .sheet { display: none; }
}
</style>
