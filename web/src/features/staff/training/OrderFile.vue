<script setup lang="ts">
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import { usePage } from '@/frame/usePage'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { dayName } from '@/ui/format'
import { useCourses } from './choices'

const id = usePage().param('id')
const [session, ownCourses] = [useSession(), useCourses('own')]
</script>

<template>
  <WorkflowPage v-slot="{ thing }" :path="`/api/training-orders/${id}`" topic="training-orders" :title="order => order.courseTitle"
    :subtitle="order => `${order.unit}的点单`" :state="order => words.TrainingOrderState[order.state]"
    :facts="order => [['点单单位', order.unit], ['点单人', order.orderedByName], ['人数', order.people], ['希望的方式', words.TrainingManner[order.manner].word],
      ['希望在此之前', dayName(order.wishedBy)], ['具体需求', order.note]]">
    <p class="ways in-row-wide gap-above">
      <RouterLink v-if="thing.sessionId" :to="`/training-sessions/${thing.sessionId}`">打开培训班</RouterLink>
      <RouterLink v-if="thing.state === 'ordered' && session.may('runTraining') && ownCourses[thing.courseId]" to="/training-demand">到培训需求中安排</RouterLink>
      <RouterLink :to="`/courses/${thing.courseId}`">课程资料</RouterLink>
    </p>
  </WorkflowPage>
</template>
