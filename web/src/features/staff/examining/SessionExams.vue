<script setup lang="ts">
import { get } from '@/api/client'
import type { RowOf } from '@/api/served'
import { words } from '@/api/words'
import StateTag from '@/ui/StateTag.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { plainText, stretchText } from '@/ui/format'
import ExamForm from './ExamForm.vue'

const props = defineProps<{ session: RowOf<'/api/training-sessions'>, /** The reader's centre holds it. */ own: boolean }>()
const { data: exams, reload } = useLoad(() => get(`/api/training-sessions/${props.session.id}/exams`))
useLive('exams', () => void reload())
</script>

<template>
  <template v-if="exams && (exams.length || session.state !== 'cancelled')">
    <h3 class="subheading">结业考试</h3>
    <p v-for="exam in exams" :key="exam.id" class="in-row gap-below">
      <RouterLink :to="`/exams/${exam.id}`">{{ plainText(exam.title) }}</RouterLink> <StateTag v-bind="words.ExamState[exam.state]" />
      <span class="hint">{{ stretchText(exam.opensAt, exam.closesAt) }}</span>
    </p>
    <p v-if="!exams.length" class="hint in-row gap-below">尚未发布。</p>
    <div v-if="own" v-show="!exams.some(exam => exam.state === 'open')"><ExamForm :session="session" /></div>
  </template>
</template>
