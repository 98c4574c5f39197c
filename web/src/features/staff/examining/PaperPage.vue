<script setup lang="ts">
import { useEventListener } from '@vueuse/core'
import { useRoute, useRouter } from 'vue-router'
import { get } from '@/api/client'
import { useSession } from '@/frame/session'
import LoadState from '@/ui/LoadState.vue'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import AnsweredQuestion from './AnsweredQuestion.vue'
import PaperWriting from './PaperWriting.vue'
import SittingResult from './SittingResult.vue'

const [route, router, session] = [useRoute(), useRouter(), useSession()]
const id = String(route.params.id)
const load = useLoad(async () => {
  if (!await session.find()) await router.replace({ path: '/sign-in', query: { then: route.fullPath } })
  return get(`/api/sittings/${id}/paper`)
})

// The countdown is wrong after the computer has slept, so the page reloads when it becomes visible.
function reloadIfWriting() { if (document.visibilityState === 'visible' && load.data.value?.sitting.state === 'writing') void load.reload() }
useEventListener(document, 'visibilitychange', reloadIfWriting)
</script>

<template>
  <main>
    <PaperWriting v-if="load.data.value?.sitting.state === 'writing'" :paper="load.data.value" :reload="load.reload" />
    <LoadState v-else v-slot="{ data }" :load="load">
      <div class="card">
        <RouterLink :to="`/exams/${data.sitting.examId}`" class="no-print">返回考试</RouterLink>
        <h1 class="gap-around">{{ plainText(data.sitting.examTitle) }}：{{ plainText(data.sitting.name) }}的答卷</h1>
        <p class="gap-around"><SittingResult :sitting="data.sitting" /></p>
        <p v-if="data.sitting.state === 'marking'" class="gap-around">已交卷。案例分析题阅卷后，可在“证件与培训”中查看成绩。</p>
        <p v-if="!data.questions[0]?.key" class="hint gap-around">该课程的考试（包括您待参加的补考）结束后，在此显示答案和各题得分。</p>
        <AnsweredQuestion v-for="(question, place) in data.questions" :key="place" :question="question" :place="place" />
      </div>
    </LoadState>
  </main>
</template>

<style scoped>
main { max-width: 1120px; margin: auto; padding: var(--gap-4); }
</style>
