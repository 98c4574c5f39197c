<script setup lang="ts">
import { computed } from 'vue'
import {
  answerText, choicesOf, chosen, entries, isConcentration, mostEntries, positionOf, rangeText, takesNumber, typedPosition, type FormQuestion,
} from '@/ui/answers'
import { unitText } from '@/ui/format'
import { here } from '../link/place'
import { figures } from '../notebook/gauge'
import Entry from '../ui/Entry.vue'

/** The input for one question. The checklist editor shows it too, so it uses only the styles of field.css. */
const { question, answer = '', save } = defineProps<{
  question: FormQuestion
  answer?: string
  /** Called when one of the question's choices is tapped. */
  choose: (choice: string) => Promise<unknown>
  save: (answer: string) => Promise<unknown>
}>()
const kind = computed(() => question.answerType)
const inputs: Record<string, 'date' | 'time' | 'datetime-local' | undefined> = { day: 'date', time: 'time', moment: 'datetime-local' }
const label = computed(() => [question.range && rangeText(question.range), unitText(question.unit)].filter(Boolean).join('，') || '填写')

// The keypad for decimals has no minus sign.
const usesKeypad = computed(() => takesNumber(question) && !isConcentration(question) && (question.range?.least ?? 0) >= 0)
const changeCount = (by: number) => save(String(entries(answer) + by))
</script>

<template>
  <template v-if="choicesOf(question).length">
    <p v-if="kind === 'several'" class="hint">可多选，再次点击可取消。</p>
    <div :class="kind === 'yes_no_na' ? 'pair' : 'choices'">
      <button v-for="[choice, word] in choicesOf(question)" :key="choice" type="button" class="button" :aria-pressed="chosen(answer).includes(choice)"
        @click="choose(choice)">{{ word }}</button>
    </div>
  </template>
  <template v-else-if="kind === 'repeat'">
    <p><b>{{ answer ? answerText(question, answer) : '项数' }}</b><span class="hint">　需逐项填写</span></p>
    <div class="pair">
      <button type="button" class="button" :disabled="answer === '0'"
        @click="changeCount(entries(answer) ? -1 : 0)">{{ entries(answer) ? '删除最后一项' : '没有' }}</button>
      <button type="button" class="button" :disabled="entries(answer) >= mostEntries" @click="changeCount(1)">加一项</button>
    </div>
  </template>
  <template v-else-if="kind === 'position'">
    <button type="button" class="button" :disabled="!here" @click="here && save(positionOf(here))">
      {{ here ? `使用当前位置（误差约 ${Math.round(here.accuracy)} 米）` : '尚未定位' }}
    </button>
    <Entry label="经度,纬度" :value="answer" placeholder="无法定位时，可按仪器读数填写" :save="typed => save(typedPosition(typed))" />
  </template>
  <Entry v-else-if="kind !== 'photo' && kind !== 'note'" :label="label" :value="answer" :type="inputs[kind]" :mode="usesKeypad ? 'decimal' : undefined"
    :lines="kind === 'text' ? 3 : undefined" :save="typed => save(takesNumber(question) ? figures(typed) : typed)" />
  <button v-if="question.default && !answer" type="button" class="chip" @click="save(question.default)">
    填入：{{ answerText(question, question.default) }}
  </button>
</template>
