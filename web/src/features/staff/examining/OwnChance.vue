<script setup lang="ts">
import { onScopeDispose, watch } from 'vue'
import { useRouter } from 'vue-router'
import { call, get } from '@/api/client'
import type { RowOf } from '@/api/served'
import { perform, confirmAction } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import { DAY } from '@/ui/format'
import SittingResult from './SittingResult.vue'

/** The user's status as an examinee: why they cannot begin, the button to begin, or the result. It does not subscribe to live signals, which every other
 * examinee's sitting would raise. */
const props = defineProps<{ exam: RowOf<'/api/exams'> }>()
const router = useRouter()
const { data: ownStatus, reload } = useLoad(() => get(`/api/exams/${props.exam.id}/own`))
watch(() => props.exam.state, reload)

let timer: ReturnType<typeof setTimeout> | undefined
watch(ownStatus, now => {
  clearTimeout(timer)
  // A random delay keeps examinees who wait for the same start time from all reloading at the same instant.
  if (now?.opensIn && now.opensIn < DAY) timer = setTimeout(() => void reload(), now.opensIn + Math.random() * 5_000)
})
onScopeDispose(() => clearTimeout(timer))

async function beginExam() {
  if (!await confirmAction(`“${props.exam.title}”开始后即计时，中途离开不暂停计时，仅可参加一次。`, '开始答题')) return
  const sitting = await perform(() => call('POST', `/api/exams/${props.exam.id}/sit`))
  await (sitting ? router.push(`/sittings/${sitting.id}/paper`) : reload())
}
</script>

<template>
  <div v-if="ownStatus" class="own">
    <template v-if="ownStatus.sitting">
      <SittingResult :sitting="ownStatus.sitting" />
      <RouterLink :to="`/sittings/${ownStatus.sitting.id}/paper`">{{ ownStatus.sitting.state === 'writing' ? '继续答题' : '查看我的答卷' }}</RouterLink>
    </template>
    <span v-else-if="ownStatus.barred">{{ ownStatus.barred }}</span>
    <template v-else>
      <el-button type="primary" size="large" @click="beginExam">参加考试</el-button>
      <span>每答一题自动保存，时间到自动交卷。</span>
    </template>
  </div>
</template>

<style scoped>
.own { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-4); padding: var(--gap-3) var(--gap-4); background: var(--page); }
</style>
