<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRouter } from 'vue-router'
import { call, get } from '@/api/client'
import { words } from '@/api/words'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import MomentPicker from '@/ui/MomentPicker.vue'
import { perform } from '@/ui/feedback'
import { isoText, today } from '@/ui/format'
import { useCourses } from '../training/choices'
import { kinds, type Kind } from './questions'

/** 发布考试: for the whole area, or for those who attended a session. */
const props = defineProps<{ session?: { id: string, courseId: string } }>()
const defaultParts: Record<Kind,
  [count: number, points: number]> = { singleChoice: [20, 2], multipleChoice: [10, 3], judgement: [10, 1], caseAnalysis: [1, 20] }
const blankForm = () => ({
  courseId: '', title: '', parts: kinds.map(kind => ({ kind, count: 0, points: defaultParts[kind][1] })), passScore: 60, minutes: 60,
  opensAt: isoText(), closesAt: `${today(1)}T18:00:00+08:00`,
})
const [router, courses, open, model] = [useRouter(), useCourses('own'), ref(false), ref(blankForm())]
const bankCounts = ref<Record<string, number>>({})
const fullScore = computed(() => model.value.parts.reduce((sum, part) => sum + part.count * part.points, 0))
watch(fullScore, now => { model.value.passScore = Math.ceil(now * 0.6) })

/** Proposes the default numbers of questions, limited to the questions available in the bank. */
async function proposeExam(courseId: string) {
  bankCounts.value = (await perform(() => get('/api/exam-questions', { courseId, size: 1 })))?.counts ?? {}
  Object.assign(model.value, { courseId, title: `${courses.value[courseId] ?? ''}${props.session ? '结业考试' : '考试'}` })
  for (const part of model.value.parts) part.count = Math.min(defaultParts[part.kind][0], bankCounts.value[part.kind] ?? 0)
}

async function openDialog() {
  [model.value, bankCounts.value] = [blankForm(), {}]
  if (props.session) await proposeExam(props.session.courseId)
  open.value = true
}

let createdId = ''
async function save() { createdId = (await call('POST', '/api/exams', { ...model.value, sessionId: props.session?.id ?? null })).id }
const check = ({ opensAt, closesAt }: ReturnType<typeof blankForm>) =>
  ({ opensAt: opensAt ? undefined : ['请选择开考时间。'], closesAt: closesAt ? undefined : ['请选择截止时间。'] })
const openExam = () => router.push(`/exams/${createdId}`)
</script>

<template>
  <el-button :type="session ? 'default' : 'primary'" @click="openDialog">发布考试</el-button>
  <ActionDialog v-model="model" v-model:open="open" title="发布考试" verb="发布" :next="session ? '到场的学员会在待办里看到。' : '本辖区所有人员都会在待办里看到。'" :save="save"
    :check="check" @done="openExam">
    <FormField v-if="!session" v-slot="{ id }" field="courseId" label="课程" required>
      <el-select :id="id" :model-value="model.courseId" filterable placeholder="请选择" @update:model-value="proposeExam">
        <el-option v-for="(title, key) in courses" :key="key" :value="key" :label="title" />
      </el-select>
    </FormField>
    <FormField v-slot="{ id }" field="title" label="考试名称" required><el-input :id="id" v-model="model.title" maxlength="80" /></FormField>
    <FormField v-slot="{ id }" field="parts" label="组卷规则" :hint="`每位考生各抽一份，满分 ${fullScore} 分。`" required>
      <p v-for="(part, at) in model.parts" :key="part.kind" class="part">
        <span>{{ words.ExamQuestionKind[part.kind].word }}</span>
        <el-input-number :id="at ? undefined : id" v-model="part.count" :min="0" :precision="0" :value-on-clear="0" :controls="false"
          :aria-label="`${words.ExamQuestionKind[part.kind].word}题数`" />道，每道
        <el-input-number v-model="part.points" :min="0.5" :step="0.5" step-strictly value-on-clear="min" :controls="false"
          :aria-label="`${words.ExamQuestionKind[part.kind].word}分值`" />分
        <span class="hint">题库有 {{ bankCounts[part.kind] ?? 0 }} 道</span>
      </p>
    </FormField>
    <div class="pairs">
      <FormField v-slot="{ id }" field="passScore" label="合格线（分）" required>
        <el-input-number :id="id" v-model="model.passScore" :min="0" :value-on-clear="0" :controls="false" />
      </FormField>
      <FormField v-slot="{ id }" field="minutes" label="答题时间（分钟）" required>
        <el-input-number :id="id" v-model="model.minutes" :min="0" :precision="0" :value-on-clear="0" :controls="false" />
      </FormField>
      <FormField v-slot="{ id }" field="opensAt" label="开考时间" required><MomentPicker :id="id" v-model="model.opensAt" /></FormField>
      <FormField v-slot="{ id }" field="closesAt" label="截止时间" required><MomentPicker :id="id" v-model="model.closesAt" /></FormField>
    </div>
  </ActionDialog>
</template>

<style scoped>
.part { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-2); margin: var(--gap-1) 0; }
.part > span:first-child { width: 6em; }
.part .el-input-number { width: 72px; }
.pairs { display: grid; grid-template-columns: repeat(auto-fit, minmax(220px, 1fr)); gap: var(--gap-4); }
</style>
