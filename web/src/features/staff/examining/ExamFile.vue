<script setup lang="ts">
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import { usePage } from '@/frame/usePage'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { stretchText, today } from '@/ui/format'
import { validityText } from '../training/choices'
import ExamResults from './ExamResults.vue'
import OwnChance from './OwnChance.vue'
import { partsText } from './questions'

const id = usePage().param('id')
const session = useSession()
</script>

<template>
  <WorkflowPage v-slot="{ thing }" :path="`/api/exams/${id}`" topic="exams" :title="exam => exam.title" :state="exam => words.ExamState[exam.state]"
    :initial="() => ({ opensAt: `${today(7)}T09:00:00+08:00`, closesAt: `${today(7)}T17:00:00+08:00` })"
    :facts="exam => [['时间', stretchText(exam.opensAt, exam.closesAt)], ['答题时间', `${exam.minutes}分钟，最迟到截止时间`],
      ['试卷', partsText(exam.parts)], ['合格线', `${exam.passScore}分，满分${exam.fullScore}分`], ['对象', exam.sessionId ? '培训班到场的学员' : '本辖区所有人员'],
      ['合格后取得', `${words.QualificationKind[exam.award.kind].word}（${words.Tier[exam.award.tier].word}），${validityText(exam.award)}有效`]]">
    <p class="ways in-row-wide gap-around">
      <RouterLink :to="`/courses/${thing.courseId}`">课程资料</RouterLink>
      <RouterLink v-if="thing.sessionId" :to="`/training-sessions/${thing.sessionId}`">培训班</RouterLink>
      <RouterLink v-if="thing.makeUpId" :to="`/exams/${thing.makeUpId}`">补考</RouterLink>
    </p>
    <OwnChance :exam="thing" />
    <ExamResults v-if="session.may('runTraining')" :exam="thing" />
  </WorkflowPage>
</template>
