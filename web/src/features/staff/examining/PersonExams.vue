<script setup lang="ts">
import { get } from '@/api/client'
import LoadState from '@/ui/LoadState.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { dayText, plainText } from '@/ui/format'
import SittingResult from './SittingResult.vue'

const props = defineProps<{ person: string }>()
const load = useLoad(async () => {
  const [exams, runs] = await Promise.all([get(`/api/staff-files/${props.person}/exams`), get('/api/scene-runs', { person: props.person, state: 'counted' })])
  return { results: exams.results, runs }
})
useLive('sittings', () => void load.reload())
</script>

<template>
  <LoadState v-slot="{ data: { results, runs } }" :load="load">
    <p v-if="!results" class="hint">成绩仅本人、档案管理人员和培训组织人员可查看。</p>
    <template v-else>
      <p v-for="one in results" :key="one.id" class="line">
        <span>{{ dayText(one.begunAt) }}</span><RouterLink :to="`/exams/${one.examId}`">{{ plainText(one.examTitle) }}</RouterLink>
        <SittingResult :sitting="one" />
      </p>
      <p v-for="one in runs.items" :key="one.id" class="line">
        <span>{{ dayText(one.begunAt) }}</span>
        <RouterLink :to="`/scene-runs?person=${person}`">模拟实训：{{ plainText(one.title) }}</RouterLink><span><b>{{ one.score }}</b> / 100 分</span>
      </p>
      <p v-if="!results.length && !runs.total" class="hint">尚未参加过考试和模拟实训。</p>
    </template>
  </LoadState>
</template>

<style scoped>
.line { display: grid; grid-template-columns: 6.5em minmax(0, 2fr) minmax(0, 3fr); align-items: baseline; gap: var(--gap-3); margin-bottom: var(--gap-2); }
b { font-size: var(--text-title); }
</style>
