<script setup lang="ts">
import { computed, ref } from 'vue'
import type { Schemas } from '@/api/served'
import { evidenceWords, type FormQuestion } from '@/ui/answers'
import FormField from '@/ui/FormField.vue'
import { optionsOf } from '@/ui/tone'
import ConditionPicker from './ConditionPicker.vue'

/** What the answer to a question means: when it is a finding, under which article, and what it writes into the record. */
const props = defineProps<{ items: readonly FormQuestion[], causes: readonly Schemas['ShowChecklistsOfferedCause'][] }>()
const question = defineModel<FormQuestion>({ required: true })

const parts = { production: '建设和生产情况', permits: '环保手续', treatment: '产污和治污设施运行情况', sampling: '采样及拍摄情况', other: '其他' }
const yesOrNo = computed(() => question.value.answerType === 'yes_no_na')
const isJudgeable = computed(() => !['photo', 'note', 'repeat', 'position'].includes(question.value.answerType))
const canBeFinding = computed(() => question.value.findingWhen ? question.value.findingWhen.anyOf.length > 0 : yesOrNo.value)

/** For a yes-or-no question, the answer that counts as a finding, or 'never'. Undefined for any other condition, which only an import can create. */
const findingAnswer = computed(() => {
  const tests = question.value.findingWhen?.anyOf.flat()
  if (!tests?.length) return tests ? 'never' : 'no'
  return tests.length === 1 && tests[0]!.comparison === 'equal' && !tests[0]!.negated && tests[0]!.value !== 'na' ? tests[0]!.value : undefined
})

function setFindingAnswer(answer: unknown) {
  const yes = { item: question.value.id, comparison: 'equal', value: 'yes', negated: false, counted: false, other: null } as const
  question.value.findingWhen = answer === 'no' ? undefined : { anyOf: answer === 'yes' ? [[{ ...yes }]] : [] }
}

const chosenCauses = computed(() => props.causes.filter(one => question.value.violationCodes.includes(one.code)))
const searchText = ref('')
// Only a few dozen of the several hundred causes are rendered. The search also matches the informal names that officers use.
const causeOptions = computed(() => [...new Set([...chosenCauses.value, ...props.causes
  .filter(one => [one.code, one.name, ...one.words ?? []].some(text => text.toUpperCase().includes(searchText.value))).slice(0, 40)])])
const articles = computed(() => [...new Set(chosenCauses.value.map(one => one.article).filter(Boolean))].join('；'))
const says = computed(() => question.value.says ?? { part: 'other' as const, yes: null, no: null, value: null })
const updateSays = (change: Partial<Schemas['FormSentences']>) => { question.value.says = { ...says.value, ...change } }
const sentences = computed(() => ([['yes', '答为是'], ['no', '答为否'], ['value', '语句（{} 处写入答案）']] as const)
  .filter(([key]) => says.value[key] || (key === 'value') !== yesOrNo.value))
</script>

<template>
  <FormField v-if="isJudgeable || question.findingWhen" field="findingWhen" label="何时算发现问题" hint="如发现问题，须在现场填写具体情况。">
    <el-radio-group v-if="yesOrNo && findingAnswer" :model-value="findingAnswer" aria-label="何时算发现问题" @update:model-value="setFindingAnswer">
      <el-radio value="no">答为否</el-radio><el-radio value="yes">答为是</el-radio><el-radio value="never">不判定，仅作记录</el-radio>
    </el-radio-group>
    <ConditionPicker v-else v-model="question.findingWhen" label="何时算发现问题" :offered="[question]" :items="items" :own="question" />
    <el-checkbox v-if="canBeFinding" v-model="question.evidenceOnNo">发现问题时必须拍照或录像</el-checkbox>
  </FormField>
  <FormField v-if="canBeFinding || question.facts?.length" field="facts" label="发现问题时可选的情况"
    hint="每种情况填写一句确定的事实，须能接在“你（单位）”之后。需现场填写的内容写作 {位置}。如无合适选项，由检查人员自行填写。">
    <div v-for="(fact, at) in question.facts" :key="at" class="fact">
      <el-input v-model="fact.label" :aria-label="`情况 ${at + 1} 的简称`" placeholder="如：露天堆放" maxlength="20" />
      <el-input v-model="fact.sentence" :aria-label="`情况 ${at + 1} 的语句`" type="textarea" autosize placeholder="如：在{位置}露天堆放{物料}。" />
      <button type="button" class="as-link" @click="question.facts?.splice(at, 1)">删除</button>
    </div>
    <p><button type="button" class="as-link" @click="question.facts = [...question.facts ?? [], { label: '', sentence: '' }]">添加情况</button></p>
  </FormField>
  <FormField v-if="canBeFinding || question.violationCodes.length" v-slot="{ id }" field="violationCodes" label="可能涉及的案由">
    <el-select :id="id" v-model="question.violationCodes" multiple filterable :filter-method="(text: string) => { searchText = text.trim().toUpperCase() }"
      placeholder="输入关键词或俗称查找" @visible-change="searchText = ''">
      <el-option v-for="one in causeOptions" :key="one.code" :value="one.code" :label="`${one.code} ${one.name}`" />
    </el-select>
  </FormField>
  <FormField v-slot="{ id }" field="article" label="依据的条文">
    <el-input :id="id" :model-value="question.article ?? ''" @update:model-value="text => { question.article = text || null }" />
    <p v-if="articles && articles !== question.article">
      <button type="button" class="as-link" @click="question.article = articles">用案由的条文：{{ articles }}</button>
    </p>
  </FormField>
  <details v-if="question.answerType !== 'note' || question.says" :open="!!question.says">
    <summary>证据和写入笔录的语句</summary>
    <div class="more in-column gap-above">
      <FormField field="evidence" label="需收集的证据">
        <el-checkbox-group v-model="question.evidence" aria-label="需收集的证据">
          <el-checkbox v-for="(word, key) in evidenceWords" :key="key" :value="key">{{ word }}</el-checkbox>
        </el-checkbox-group>
      </FormField>
      <FormField v-for="[key, label] in sentences" :key="key" v-slot="{ id }" :field="key" :label="label"
        :hint="yesOrNo && canBeFinding ? '检查人员点选后才写入笔录。' : undefined">
        <el-input :id="id" :model-value="says[key] ?? ''" type="textarea" autosize placeholder="仅填写事实。如不填，笔录照录问题和答案"
          @update:model-value="text => updateSays({ ...says, [key]: text || null })" />
      </FormField>
      <FormField v-slot="{ id }" field="part" label="写入笔录的位置">
        <el-select :id="id" :model-value="says.part" @update:model-value="(part: keyof typeof parts) => updateSays({ part })" :options="optionsOf(parts)" />
      </FormField>
    </div>
  </details>
</template>

<style scoped>
.fact { display: grid; grid-template-columns: 9em minmax(0, 1fr) auto; align-items: start; gap: var(--gap-2); }
summary { font-weight: 600; }
.as-link { text-align: left; }
</style>
