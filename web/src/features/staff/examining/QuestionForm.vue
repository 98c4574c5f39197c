<script setup lang="ts">
import { computed, ref } from 'vue'
import { call } from '@/api/client'
import type { RowOf } from '@/api/served'
import { words } from '@/api/words'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import { optionsOf } from '@/ui/tone'
import { kinds, letterOf, type Kind } from './questions'

defineProps<{ courses: Record<string, string> }>()
const blankForm = (courseId: string, kind: Kind) => ({ id: '', version: 0, courseId, kind, stem: '', options: ['', '', '', ''], solution: '', explanation: '' })
const [model, open] = [ref(blankForm('', 'singleChoice')), ref(false)]
const isChoice = computed(() => model.value.kind === 'singleChoice' || model.value.kind === 'multipleChoice')

function pickSolution(letter: string) {
  const { kind, solution } = model.value
  model.value.solution = kind === 'singleChoice' ? letter : solution.includes(letter) ? solution.replace(letter, '') : [...solution, letter].sort().join('')
}

function save() {
  const { id, version, courseId, kind, ...text } = model.value
  const content = { ...text, options: isChoice.value ? text.options : [] }
  return id ? call('PUT', `/api/exam-questions/${id}`, { version, ...content }) : call('POST', '/api/exam-questions', { courseId, kind, ...content })
}

defineExpose({
  /** The course and kind carry over from the previous question. */
  enter(courseId: string) { [model.value, open.value] = [blankForm(courseId || model.value.courseId, model.value.kind), true] },
  correct({ id, version, courseId, kind, stem, options, solution, explanation }: RowOf<'/api/exam-questions'>) {
    [model.value, open.value] = [{ id, version, courseId, kind, stem, options: [...options], solution, explanation }, true]
  },
})
</script>

<template>
  <ActionDialog v-model="model" v-model:open="open" :title="model.id ? '修改试题' : '录入试题'" verb="保存" :next="model.id ? '已抽出的试卷不变。' : undefined" :save="save">
    <template v-if="!model.id">
      <FormField v-slot="{ id }" field="courseId" label="课程" required>
        <el-select :id="id" v-model="model.courseId" filterable placeholder="请选择" :options="optionsOf(courses)" />
      </FormField>
      <FormField v-slot="{ id }" field="kind" label="题型" required>
        <el-radio-group :id="id" v-model="model.kind" aria-label="题型" @change="model.solution = ''">
          <el-radio-button v-for="kind in kinds" :key="kind" :value="kind">{{ words.ExamQuestionKind[kind].word }}</el-radio-button>
        </el-radio-group>
      </FormField>
    </template>
    <FormField v-slot="{ id }" field="stem" label="题干" required><el-input :id="id" v-model="model.stem" type="textarea" :rows="3" /></FormField>
    <FormField v-if="isChoice" v-slot="{ id }" field="options" label="选项" hint="不使用的选项请留空。" required>
      <el-input v-for="(_, at) in model.options" :id="at ? undefined : id" :key="at" v-model="model.options[at]" class="option"
        :aria-label="`选项${letterOf(at)}`">
        <template #prepend>{{ letterOf(at) }}</template>
      </el-input>
      <el-button v-if="model.options.length < 8" link type="primary" @click="model.options.push('')">增加选项</el-button>
    </FormField>
    <FormField v-slot="{ id }" field="solution" :label="model.kind === 'caseAnalysis' ? '参考答案' : '答案'" required>
      <div v-if="isChoice" :id="id" role="group" aria-label="答案">
        <el-checkbox v-for="(_, at) in model.options" :key="at" :model-value="model.solution.includes(letterOf(at))" @change="pickSolution(letterOf(at))">
          {{ letterOf(at) }}
        </el-checkbox>
      </div>
      <el-radio-group v-else-if="model.kind === 'judgement'" :id="id" v-model="model.solution" aria-label="答案">
        <el-radio value="A">正确</el-radio><el-radio value="B">错误</el-radio>
      </el-radio-group>
      <el-input v-else :id="id" v-model="model.solution" type="textarea" :rows="3" placeholder="要点和各自的分值，阅卷人据此给分" />
    </FormField>
    <FormField v-slot="{ id }" field="explanation" label="解析" hint="考试结束后给考生看。">
      <el-input :id="id" v-model="model.explanation" type="textarea" :rows="2" />
    </FormField>
  </ActionDialog>
</template>

<style scoped>
.option { margin-bottom: var(--gap-1); }
</style>
