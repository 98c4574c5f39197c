<script setup lang="ts">
import { ref } from 'vue'
import { useRouter } from 'vue-router'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import RequestForm from '@/ui/RequestForm.vue'
import { perform } from '@/ui/feedback'
import { isoText, today } from '@/ui/format'
import type { FieldOverrides, FormValues } from '@/ui/formOptions'
import { useCourses } from '../training/choices'
import { kinds, type Kind } from './questions'

/** 发布考试: for the whole area, or for those who attended a session. */
const props = defineProps<{ session?: { id: string, courseId: string } }>()
const defaultParts: Record<Kind,
  [count: number, points: number]> = { singleChoice: [20, 2], multipleChoice: [10, 3], judgement: [10, 1], caseAnalysis: [1, 20] }
const [router, courses, open] = [useRouter(), useCourses('own'), ref(false)]
const bankCounts = ref<Record<string, number>>({})
const initial = ref<FormValues>({})
const partsOf = (filled: FormValues) => (filled.parts ?? []) as Schemas['ExamPart'][]
const sumPoints = (filled: FormValues) => partsOf(filled).reduce((sum, part) => sum + part.count * part.points, 0)
const proposePassScore = (filled: FormValues) => { filled.passScore = Math.ceil(sumPoints(filled) * 0.6) }

/** Proposes the default numbers of questions, limited to the questions available in the bank. */
async function proposeExam(filled: FormValues) {
  const courseId = filled.courseId as string
  bankCounts.value = (await perform(() => get('/api/exam-questions', { courseId, size: 1 })))?.counts ?? {}
  filled.title = `${courses.value[courseId] ?? ''}${props.session ? '结业考试' : '考试'}`
  for (const part of partsOf(filled)) part.count = Math.min(defaultParts[part.kind][0], bankCounts.value[part.kind] ?? 0)
  proposePassScore(filled)
}

async function openDialog() {
  const parts = kinds.map(kind => ({ kind, count: 0, points: defaultParts[kind][1] }))
  initial.value = { courseId: props.session?.courseId, parts, passScore: 60, minutes: 60, opensAt: isoText(), closesAt: `${today(1)}T18:00:00+08:00` }
  bankCounts.value = {}
  if (props.session) await proposeExam(initial.value)
  open.value = true
}

const half = { half: true }
const fitFields = (filled: FormValues): FieldOverrides => ({
  courseId: props.session ? null : { choices: courses.value, onChange: () => void proposeExam(filled) },
  parts: { hint: `每位考生各抽取一份试卷，满分 ${sumPoints(filled)} 分。` }, passScore: half, minutes: half, opensAt: half, closesAt: half,
})
const openExam = (answer: unknown) => router.push(`/exams/${(answer as Schemas['SetExamPublished']).id}`)
</script>

<template>
  <el-button :type="session ? 'default' : 'primary'" @click="openDialog">发布考试</el-button>
  <RequestForm v-model:open="open" path="/api/exams" title="发布考试" verb="发布" :next="session ? '到场学员将收到待办。' : '本辖区所有人员均将收到待办。'"
    :initial="initial" :overrides="fitFields" :extra-body="session && { courseId: session.courseId, sessionId: session.id }" @done="openExam">
    <template #parts="{ id, values }">
      <p v-for="(part, at) in partsOf(values)" :key="part.kind" class="part">
        <span>{{ words.ExamQuestionKind[part.kind].word }}</span>
        <el-input-number :id="at ? undefined : id" v-model="part.count" :min="0" :precision="0" :value-on-clear="0" :controls="false"
          :aria-label="`${words.ExamQuestionKind[part.kind].word}题数`" @change="proposePassScore(values)" />道，每道
        <el-input-number v-model="part.points" :min="0.5" :step="0.5" step-strictly value-on-clear="min" :controls="false"
          :aria-label="`${words.ExamQuestionKind[part.kind].word}分值`" @change="proposePassScore(values)" />分
        <span class="hint">题库有 {{ bankCounts[part.kind] ?? 0 }} 道</span>
      </p>
    </template>
  </RequestForm>
</template>

<style scoped>
.part { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-2); margin: var(--gap-1) 0; }
.part > span:first-child { width: 6em; }
.part .el-input-number { width: 72px; }
</style>
