<script setup lang="ts">
import { computed } from 'vue'
import { get } from '@/api/client'
import { words } from '@/api/words'
import { whenText } from '@/features/monitoring/latest/latest'
import SparkLine from '@/ui/chart/SparkLine.vue'
import PaperLinks from '@/ui/PaperLinks.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { dayText, plainText, shortNumber, unitText } from '@/ui/format'
import ConveneButton from './ConveneButton.vue'

/** The office's information about the place of a task: its current values, the task's papers and the last visits. */
const props = defineProps<{ taskId: string }>()

const load = useLoad(async () => {
  const task = await get(`/api/tasks/${props.taskId}`)
  const enterpriseId = task.enterpriseId
  return { task, visits: enterpriseId ? (await get('/api/inspections', { enterpriseId, state: 'sealed', size: 3 })).items : [] }
})
const enterpriseId = computed(() => load.data.value?.task.enterpriseId)
const latest = useLoad(async () => {
  const { enterpriseId } = load.data.value?.task ?? await get(`/api/tasks/${props.taskId}`)
  return enterpriseId ? await get('/api/readings/latest', { enterpriseId, kind: 'realtime' }) : null
})
useLive('readings', () => void latest.reload(), 15_000)

const outlets = computed(() => latest.data.value?.items.map(row => ({
  row, value: row.values.find(one => one.code === row.worst), column: latest.data.value!.columns.find(one => one.code === row.worst),
})))
</script>

<template>
  <div class="place">
    <p v-if="load.problem.value ?? latest.problem.value" role="alert">{{ (load.problem.value ?? latest.problem.value)?.title }}</p>
    <p v-if="outlets?.length === 0" class="hint">暂无联网的排放口。</p>
    <div v-for="{ row, value, column } in outlets" :key="row.id" class="outlet">
      <p><b>{{ plainText(row.name) }}</b> <StateTag v-bind="words.LatestState[row.state]" /> <span class="hint">{{ whenText(row.at) }}</span></p>
      <p v-if="value?.value != null && column" class="value">
        <span>{{ column.name }} <b>{{ shortNumber(value.value) }}</b> {{ value.limit === null ? '' : `/ ${value.limit}` }} {{ unitText(column.unit) }}</span>
        <SparkLine :values="row.curve" :limit="value.limit" :lower="value.lower" :width="84" />
      </p>
      <p v-else class="hint">{{ row.note }}</p>
    </div>
    <template v-if="load.data.value">
      <PaperLinks :papers="load.data.value.task.papers" class="papers" />
      <p v-for="one in load.data.value.visits" :key="one.id">
        <RouterLink :to="`/inspections/${one.id}`">{{ dayText(one.startedAt) }}的检查笔录</RouterLink> <span class="hint">{{ one.found ? '发现问题' : '未发现问题' }}</span>
      </p>
      <p class="ways">
        <RouterLink v-if="enterpriseId" :to="`/sources/${enterpriseId}`">企业档案 ›</RouterLink>
        <ConveneButton :about="{ taskId }" :topic="load.data.value.task.title" size="small" />
      </p>
    </template>
  </div>
</template>

<style scoped>
.place { display: flex; flex-direction: column; gap: var(--gap-2); padding: var(--gap-2) 0; border-top: 1px solid var(--line); font-size: 13px; }
.value, .ways { display: flex; align-items: center; justify-content: space-between; gap: var(--gap-2); }
.papers { margin: 0; }
.papers :deep(h3), .papers :deep(li > span) { display: none; }
</style>
