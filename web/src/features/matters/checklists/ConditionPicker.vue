<script setup lang="ts">
import type { FormCondition, FormQuestion, FormTest } from '@/ui/answers'
import AnswerPicker from './AnswerPicker.vue'
import { comparisons, comparisonText, conditionText } from './wording'

/** A condition, picked from lists: a question, a comparison and an answer, joined by 并且 and 或者. */
const props = defineProps<{
  label: string
  /** The questions that the condition may refer to. A new test starts with the last of them. */
  offered: readonly FormQuestion[]
  /** All questions, for their numbers. */
  items: readonly FormQuestion[]
  own: FormQuestion
}>()
const condition = defineModel<FormCondition | null | undefined>({ required: true })

const findOffered = (id: string) => props.offered.find(one => one.id === id)
const keyOf = ({ comparison, negated }: Pick<FormTest, 'comparison' | 'negated'>) => `${comparison} ${negated}`
const newTest = (question: FormQuestion): FormTest => ({ item: question.id, ...comparisons(question)[0]!, value: '', counted: false, other: null })
const nameOf = (question: FormQuestion) =>
  question.id === props.own.id ? '本题的答案' : `${props.items.findIndex(one => one.id === question.id) + 1}．${question.question}`

// A test that only an import can create cannot be edited here, and is shown as a sentence.
const isPickable = (test: FormTest) => !test.counted && !test.other
  && (!findOffered(test.item) || comparisons(findOffered(test.item)!).some(one => keyOf(one) === keyOf(test)))

function add(tests?: FormTest[]) {
  const test = newTest(props.offered.at(-1)!)
  if (tests) tests.push(test)
  else condition.value = { anyOf: [...condition.value?.anyOf ?? [], [test]] }
}

function remove(test: FormTest) {
  const anyOf = condition.value!.anyOf.map(tests => tests.filter(one => one !== test)).filter(tests => tests.length)
  condition.value = anyOf.length ? { anyOf } : undefined
}
</script>

<template>
  <div class="condition" role="group" :aria-label="label">
    <template v-for="(tests, index) in condition?.anyOf" :key="index">
      <b v-if="index" class="hint">或者</b>
      <div class="all">
        <div v-for="(test, at) in tests" :key="at" class="test in-row">
          <template v-if="isPickable(test)">
            <el-select v-if="offered.length > 1 || offered[0]?.id !== own.id" :model-value="findOffered(test.item)?.id" class="which" aria-label="选择题目"
              filterable
              placeholder="请重新选择一题" @update:model-value="(id: string) => { tests[at] = newTest(findOffered(id)!) }">
              <el-option v-for="one in offered" :key="one.id" :value="one.id" :label="nameOf(one)" />
            </el-select>
            <span v-else>答案</span>
            <template v-if="findOffered(test.item)">
              <el-select :model-value="keyOf(test)" class="how" aria-label="比较方式"
                @update:model-value="(key: string) => Object.assign(test, comparisons(findOffered(test.item)!).find(one => keyOf(one) === key))">
                <el-option v-for="one in comparisons(findOffered(test.item)!)" :key="keyOf(one)" :value="keyOf(one)"
                  :label="comparisonText(one, findOffered(test.item)!)" />
              </el-select>
              <AnswerPicker v-if="test.comparison !== 'answered'" v-model="test.value" class="what" :question="findOffered(test.item)!" label="比较对象" />
            </template>
          </template>
          <span v-else class="which">{{ conditionText({ anyOf: [[test]] }, items, own) }}</span>
          <button type="button" class="as-link" @click="remove(test)">删除</button>
          <span v-if="at + 1 < tests.length" class="hint">并且</span>
          <button v-else-if="offered.length" type="button" class="as-link" @click="add(tests)">并且…</button>
        </div>
      </div>
    </template>
    <button v-if="offered.length" type="button" class="as-link more" @click="add()">{{ condition?.anyOf.length ? '或…' : '添加条件' }}</button>
    <span v-else class="hint">前面暂无可作为条件的题目。</span>
  </div>
</template>

<style scoped>
.condition, .all { display: grid; grid-template-columns: minmax(0, 1fr); gap: 6px; }
.all { padding: var(--gap-2); border-radius: var(--radius); background: var(--page); }
.which { flex: 1 1 100%; }
.how { width: 110px; }
.what { flex: 1 1 100px; width: auto; }
.more { justify-self: start; }
</style>
