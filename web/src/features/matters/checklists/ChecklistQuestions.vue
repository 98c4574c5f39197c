<script setup lang="ts">
import { computed } from 'vue'
import type { Answer } from '@/api/served'
import { answerText, conditionOf, rangeText, type FormQuestion } from '@/ui/answers'
import { cleanAnswer, factsOffered } from '@/ui/findings'
import { plainText } from '@/ui/format'
import { conditionText, kinds } from './wording'

/** Every question of a checklist: when it is asked, how it is answered, and what the answer writes into the record. */
const props = defineProps<{ content: Answer<'/api/checklists/{id}/questions'> }>()
const items = computed(() => props.content.form.items)

const describeAnswer = ({ answerType, choices, unit, range }: FormQuestion) =>
  [kinds[answerType], choices.join('、'), range && rangeText(range), unit].filter(Boolean).join('，')
const describeCondition = (condition: FormQuestion['askedWhen'], own?: FormQuestion) => condition ? plainText(conditionText(condition, items.value, own)) : ''

function sentences(question: FormQuestion) {
  const { says, facts } = question
  const lines = cleanAnswer(question)
    ? ['yes', 'no'].flatMap(answer => factsOffered(question, answer).map(fact => `${answerText(question, answer)}，可选：${fact.sentence}`))
    : [says?.yes && `是：${says.yes}`, says?.no && `否：${says.no}`, says?.value?.replace('{}', '＿＿'), ...(facts ?? []).map(fact => `可选：${fact.sentence}`)]
  return lines.flatMap(line => line ? [line.replace(/\{(.*?)\}/g, '〔$1〕')] : [])
}
</script>

<template>
  <div class="questions">
    <template v-for="(question, at) in items" :key="question.id">
      <h3 v-if="question.group !== (items[at - 1]?.group ?? '')">{{ plainText(question.group) || '未分组' }}</h3>
      <article>
        <span class="hint">{{ at + 1 }}</span>
        <div>
          <p><b>{{ plainText(question.question) }}</b><span v-if="question.key" class="must"> 必答</span></p>
          <p v-if="question.repeat" class="when">每个“{{ plainText(items.find(one => one.id === question.repeat)?.question ?? '') }}”分别填写</p>
          <p v-if="conditionOf(question)" class="when">{{ describeCondition(conditionOf(question)) }}时才问</p>
          <p v-if="question.how" class="hint">{{ plainText(question.how) }}</p>
          <p class="hint">
            作答：{{ plainText(describeAnswer(question)) }}<template v-if="question.factor">；对照{{ content.names[question.factor] }}的限值和自动监测值</template>
            <template v-if="question.evidenceOnNo && (question.findingWhen || question.answerType === 'yes_no_na')">；发现问题须拍照</template>
          </p>
          <p v-if="question.constraint" class="hint">要求：{{ describeCondition(question.constraint, question) }}</p>
          <p v-if="question.default" class="hint">常用答案：{{ plainText(answerText(question, question.default)) }}</p>
          <p v-if="question.findingWhen" class="when">
            {{ question.findingWhen.anyOf.length ? `${describeCondition(question.findingWhen, question)}时判定为发现问题` : '仅作记录，不判定问题' }}
          </p>
          <p v-if="question.article" class="hint">依据：{{ plainText(question.article) }}</p>
        </div>
        <div class="says">
          <p v-for="one in sentences(question)" :key="one">{{ plainText(one) }}</p>
          <p v-if="!sentences(question).length && question.answerType !== 'note'" class="hint">笔录照录问题和答案</p>
          <p v-if="question.violationCodes.length" class="hint">
            可能涉及：{{ question.violationCodes.map(code => `${code} ${content.names[code]}`).join('；') }}
          </p>
        </div>
      </article>
    </template>
  </div>
</template>

<style scoped>
h3 { margin: var(--gap-4) 0 0; padding-bottom: 6px; border-bottom: 1px solid var(--line); }
article { display: grid; grid-template-columns: 24px 1fr 1fr; gap: 4px var(--gap-3); padding: var(--gap-2) 0; border-bottom: 1px solid var(--line); }
article > div { min-width: 0; overflow-wrap: anywhere; }
.must { color: var(--overdue-text); font-size: 12px; }
.when { color: var(--accent); font-size: 13px; }
@media (max-width: 700px) { article { grid-template-columns: 24px 1fr; } .says { grid-column: 2; } }
</style>
