<script setup lang="ts">
import { computed } from 'vue'
import type { Schemas } from '@/api/served'
import { chosen, type FormQuestion } from '@/ui/answers'
import FormField from '@/ui/FormField.vue'
import { optionsOf } from '@/ui/tone'
import AnswerPicker from './AnswerPicker.vue'
import ConditionPicker from './ConditionPicker.vue'
import { retype, shift } from './draft'
import FindingEdit from './FindingEdit.vue'
import { kinds } from './wording'

/** Edits one question of a draft: its text, when it is asked, and which answers are valid. */
const props = defineProps<{
  /** All questions in their order, each with the repeat that it belongs to. */
  items: readonly FormQuestion[]
  causes: readonly Schemas['ShowChecklistsOfferedCause'][]
  factors: readonly Schemas['KnownFactor'][]
}>()
const emit = defineEmits<{ reworded: [was: string, is: string] }>()
const question = defineModel<FormQuestion>({ required: true })

const kind = computed(() => question.value.answerType)
const takesAnswer = computed(() => !['photo', 'note', 'repeat'].includes(kind.value))
const earlierItems = computed(() => {
  const at = props.items.findIndex(one => one.id === question.value.id)
  return props.items.slice(0, at).filter(one => !['photo', 'note'].includes(one.answerType) && (!one.repeat || one.repeat === props.items[at]!.repeat))
})
const range = computed(() => question.value.range ?? { least: null, most: null, whole: false })
const updateRange = (change: Partial<Schemas['FormRange']>) => { question.value.range = { ...range.value, ...change } }

function setFactor(code: string | undefined) {
  question.value.factor = code || null
  if (code) question.value.unit = props.factors.find(one => one.code === code)?.unit || '无量纲'
}

let oldWording = ''
const rememberWording = (choice: string) => { oldWording = choice }
function reword(choice: string) {
  emit('reworded', oldWording, choice)
  oldWording = choice
}
</script>

<template>
  <FormField v-slot="{ id }" field="question" :label="kind === 'repeat' ? '逐项填写的对象' : kind === 'note' ? '说明文字' : '问题'" required>
    <el-input :id="id" v-model="question.question" type="textarea" autosize :placeholder="kind === 'repeat' ? '例如：排放口' : '例如：治理设施是否正常运行'" />
  </FormField>
  <FormField v-slot="{ id }" field="how" label="检查方法">
    <el-input :id="id" v-model="question.how" type="textarea" autosize placeholder="给检查人员的提示：检查部位、对照依据" />
  </FormField>
  <div class="row">
    <FormField v-if="kind !== 'repeat'" v-slot="{ id }" field="answerType" label="作答方式" class="grow">
      <el-select :id="id" :model-value="kind" @update:model-value="(to: FormQuestion['answerType']) => retype(question, to)">
        <el-option v-for="[key, word] in Object.entries(kinds).filter(([one]) => one !== 'repeat')" :key="key" :value="key" :label="word" />
      </el-select>
    </FormField>
    <el-checkbox v-if="kind !== 'note'" v-model="question.key">必答</el-checkbox>
  </div>
  <FormField v-if="kind === 'choice' || kind === 'several'" field="choices" label="选项" required>
    <div v-for="(choice, at) in question.choices" :key="at" class="choice">
      <el-input :model-value="choice" :aria-label="`选项 ${at + 1}`" @update:model-value="text => { question.choices[at] = text }"
        @focus="rememberWording(choice)"
        @change="reword" />
      <button type="button" class="as-link" @click="shift(question.choices, at, -1)">上移</button>
      <button type="button" class="as-link" @click="question.choices.splice(at, 1)">删除</button>
    </div>
    <p><button type="button" class="as-link" @click="question.choices.push('')">添加选项</button></p>
  </FormField>
  <div v-if="kind === 'number'" class="row">
    <FormField v-for="[side, label] in ([['least', '最小值'], ['most', '最大值']] as const)" :key="side" v-slot="{ id }" :field="side" :label="label" class="grow">
      <el-input-number :id="id" :model-value="range[side] ?? undefined" :controls="false" placeholder="不限" class="full"
        @update:model-value="value => updateRange({ ...range, [side]: value ?? null })" />
    </FormField>
    <FormField v-slot="{ id }" field="unit" label="单位" class="grow">
      <el-input :id="id" :model-value="question.unit ?? ''" @update:model-value="text => { question.unit = text || null }" />
    </FormField>
    <el-checkbox :model-value="range.whole" @update:model-value="whole => updateRange({ whole: whole === true })">只填整数</el-checkbox>
  </div>
  <FormField field="askedWhen" label="何时才问" :hint="question.askedWhen ? undefined : '无条件，始终显示。'">
    <ConditionPicker v-model="question.askedWhen" label="何时才问" :offered="earlierItems" :items="items" :own="question" />
  </FormField>
  <FindingEdit v-model="question" :items="items" :causes="causes" />
  <details v-if="takesAnswer || question.factor || question.constraint || question.default"
    :open="!!(question.factor || question.constraint || question.constraintMessage || question.default)">
    <summary>常用答案和对答案的要求</summary>
    <div class="more in-column gap-above">
      <FormField v-if="kind !== 'position'" field="default" label="常用答案" hint="检查人员点选后才会填入，系统不自动作答。">
        <el-select v-if="kind === 'several'" :model-value="chosen(question.default)" multiple aria-label="常用答案" placeholder="请选择"
          @update:model-value="(some: string[]) => { question.default = some.join('\n') }" :options="optionsOf(question.choices.filter(Boolean))" />
        <AnswerPicker v-else :model-value="question.default ?? ''" :question="question" label="常用答案"
          @update:model-value="text => { question.default = text }" />
      </FormField>
      <FormField field="constraint" label="对答案的要求" hint="不符合的答案不能封存。">
        <ConditionPicker v-model="question.constraint" label="对答案的要求" :offered="[...earlierItems, question]" :items="items" :own="question" />
      </FormField>
      <FormField v-if="question.constraint || question.range" v-slot="{ id }" field="constraintMessage" label="不符合时的提示">
        <el-input :id="id" :model-value="question.constraintMessage ?? ''" @update:model-value="text => { question.constraintMessage = text || undefined }" />
      </FormField>
      <FormField v-if="kind === 'number' || question.factor" v-slot="{ id }" field="factor" label="对照限值的因子" hint="手机会将读数与排放口的限值和自动监测值比较。">
        <el-select :id="id" :model-value="question.factor ?? undefined" filterable clearable placeholder="不对照" @update:model-value="setFactor">
          <el-option v-for="one in factors" :key="one.code" :value="one.code" :label="`${one.name}（${one.code}）`" />
        </el-select>
      </FormField>
    </div>
  </details>
</template>

<style scoped>
.row { display: flex; align-items: flex-end; gap: var(--gap-3); }
.full { width: 100%; }
.choice { display: flex; align-items: center; gap: var(--gap-2); white-space: nowrap; }
summary { font-weight: 600; }
</style>
