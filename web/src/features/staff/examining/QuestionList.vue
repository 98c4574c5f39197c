<script setup lang="ts">
import { ref } from 'vue'
import { useRouter } from 'vue-router'
import { call } from '@/api/client'
import type { RowOf } from '@/api/served'
import ListPage from '@/ui/ListPage.vue'
import { perform, confirmAction } from '@/ui/feedback'
import { optionsOf } from '@/ui/tone'
import { useCourses } from '../training/choices'
import QuestionForm from './QuestionForm.vue'
import { answerText, letterOf } from './questions'

type Row = RowOf<'/api/exam-questions'>
const [router, courses, form] = [useRouter(), useCourses('own'), ref<InstanceType<typeof QuestionForm>>()]
const optionsText = (row: Row) => row.options.map((option, at) => `${letterOf(at)}.${option}`).join(' ')
const chosenCourseId = () => String(router.currentRoute.value.query.courseId ?? '')

async function remove(row: Row, reload: () => Promise<void>) {
  if (!await confirmAction(`从题库删除“${row.stem.slice(0, 40)}”？已考过的答卷不变。`, '删除')) return
  await perform(() => call('DELETE', `/api/exam-questions/${row.id}`), '已删除')
  await reload()
}
</script>

<template>
  <ListPage name="exam-questions" path="/api/exam-questions" :by-division="false" search-for="题干" :lead="({ total }) => `题库共 ${total} 题。考试按课程从题库组卷；点击题干可修改。`"
    :looks="{ options: { text: optionsText }, solution: { text: row => answerText(row, row.solution) } }"
    :empty="{ title: '题库暂无试题', detail: '每门课程有独立题库。请先开设课程，再逐题录入，或导入现成的 Excel 表。' }" @open="row => form?.correct(row)">
    <template #filters="{ filter }">
      <el-select v-model="filter.courseId" clearable filterable placeholder="课程" aria-label="课程" :options="optionsOf(courses)" />
      <RouterLink v-if="filter.courseId" :to="`/courses/${filter.courseId}/analysis`">试题分析</RouterLink>
    </template>
    <template #actions>
      <el-button @click="router.push('/exam-questions/import')">导入</el-button>
      <el-button type="primary" @click="form?.enter(chosenCourseId())">录入试题</el-button>
      <QuestionForm ref="form" :courses="courses" />
    </template>
    <template #row-actions="{ row, reload }">
      <el-button link type="primary" @click.stop="form?.correct(row)">修改</el-button>
      <el-button link type="danger" @click.stop="remove(row, reload)">删除</el-button>
    </template>
  </ListPage>
</template>
