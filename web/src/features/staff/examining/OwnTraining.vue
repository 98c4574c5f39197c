<script setup lang="ts">
import { get } from '@/api/client'
import { words } from '@/api/words'
import PageTitle from '@/frame/PageTitle.vue'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { plainText, stretchText } from '@/ui/format'
import Certificates from './Certificates.vue'
import SittingResult from './SittingResult.vue'

const load = useLoad(() => get('/api/own-training'))
useLive('exams', () => void load.reload())
useLive('training-sessions', () => void load.reload())
</script>

<template>
  <LoadState v-slot="{ data }" :load="load">
    <PageTitle />
    <Certificates />
    <section class="card">
      <h2 class="gap-below">待参加的考试</h2>
      <p v-if="!data.exams.length" class="hint">暂无待参加的考试。</p>
      <p v-for="exam in data.exams" :key="exam.id" class="line">
        <RouterLink :to="`/exams/${exam.id}`">{{ plainText(exam.title) }}</RouterLink>
        <span>{{ stretchText(exam.opensAt, exam.closesAt) }}，答题 {{ exam.minutes }} 分钟</span>
      </p>
    </section>
    <section class="card">
      <h2 class="gap-below">我的培训班</h2>
      <p v-for="one in data.sessions" :key="one.id" class="line">
        <RouterLink :to="`/training-sessions/${one.id}`">{{ plainText(one.title) }}</RouterLink>
        <span>{{ stretchText(one.startsAt, one.endsAt) }}，{{ plainText(one.place) }} <StateTag v-bind="words.TrainingSessionState[one.state]" /></span>
      </p>
      <p class="hint">{{ data.sessions.length ? '' : '尚未报名。' }}<RouterLink to="/training-sessions?state=enrolling">正在报名的培训班</RouterLink></p>
    </section>
    <section class="card">
      <h2 class="gap-below">成绩和证书</h2>
      <p v-if="!data.results.length" class="hint">尚未参加过考试。</p>
      <p v-for="result in data.results" :key="result.id" class="line">
        <RouterLink :to="`/sittings/${result.id}/paper`">{{ plainText(result.examTitle) }}</RouterLink>
        <SittingResult :sitting="result" />
      </p>
    </section>
  </LoadState>
</template>

<style scoped>
section { margin-top: var(--gap-3); }
.line { display: grid; grid-template-columns: minmax(0, 1fr) minmax(0, 2fr); align-items: baseline; gap: var(--gap-4); margin: var(--gap-2) 0; }
</style>
