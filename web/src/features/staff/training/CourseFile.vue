<script setup lang="ts">
import { words } from '@/api/words'
import { usePage } from '@/frame/usePage'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { plainText, sizeText } from '@/ui/format'
import { choice, useCourses, useDevices, validityText } from './choices'
import OrderButton from './OrderButton.vue'

const id = usePage().param('id')
const [devices, ownCourses, orderableCourses] = [useDevices(), useCourses('own'), useCourses('served')]
const addressOf = (file: { id: string }) => `/api/courses/${id}/material/${file.id}`
</script>

<template>
  <WorkflowPage v-slot="{ thing }" :path="`/api/courses/${id}`" topic="courses" :title="course => course.title" :subtitle="course => course.provider"
    :state="course => words.CourseState[course.state]" :overrides="() => choice('deviceKind', devices)"
    :initial="course => ({ ...course, fileIds: course.material })"
    :facts="course => [['类别', words.QualificationKind[course.kind].word], ['等级', words.Tier[course.tier].word],
      ['装备种类', course.deviceKind && devices[course.deviceKind]], ['学时', course.hours], ['资格有效期', validityText(course)]]">
    <p v-if="thing.about" class="written gap-above">{{ plainText(thing.about) }}</p>
    <p class="ways in-row-wide gap-around">
      <OrderButton v-if="orderableCourses[id]" :course-id="id" />
      <template v-if="ownCourses[id]">
        <RouterLink :to="`/exam-questions?courseId=${id}`">题库</RouterLink>
        <RouterLink :to="`/courses/${id}/analysis`">试题分析</RouterLink>
      </template>
    </p>
    <h3>资料和视频</h3>
    <p v-if="!thing.material.length" class="hint">该课程尚未上传资料。</p>
    <ul class="in-column-close unmarked gap-above">
      <li v-for="file in thing.material" :key="file.id">
        <a :href="addressOf(file)" target="_blank" rel="noopener">{{ plainText(file.name) }}</a> <span class="hint">{{ sizeText(file.size) }}</span>
        <video v-if="file.type.startsWith('video/')" :src="addressOf(file)" controls playsinline preload="metadata" :aria-label="file.name" />
      </li>
    </ul>
  </WorkflowPage>
</template>

<style scoped>
video { display: block; width: 100%; max-width: 720px; margin-top: var(--gap-1); }
</style>
