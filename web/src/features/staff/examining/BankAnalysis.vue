<script setup lang="ts">
import { computed } from 'vue'
import { get } from '@/api/client'
import { words } from '@/api/words'
import { usePage } from '@/frame/usePage'
import LoadState from '@/ui/LoadState.vue'
import EmptyState from '@/ui/EmptyState.vue'
import StateTag from '@/ui/StateTag.vue'
import TableColumn from '@/ui/TableColumn.vue'
import type { StateWord } from '@/ui/tone'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'

const id = usePage().param('id')
const load = useLoad(() => get(`/api/courses/${id}/analysis`))
const [weakLimit, hardLimit, easyLimit] = [0.2, 0.3, 0.9]

function verdictOf(difficulty: number | null, discrimination: number | null): StateWord {
  if (difficulty === null || discrimination === null) return { word: '作答过少', tone: 'paused' }
  if (discrimination < 0) return { word: '请核对答案', tone: 'bad' }
  if (difficulty > easyLimit) return { word: '偏易', tone: 'near' }
  if (difficulty < hardLimit) return { word: '偏难', tone: 'near' }
  return discrimination < weakLimit ? { word: '区分度低', tone: 'near' } : { word: '合适', tone: 'good' }
}
const rows = computed(() => (load.data.value?.questions ?? [])
  .map((one, at) => ({ ...one, number: at + 1, verdict: verdictOf(one.difficulty, one.discrimination) })))
const measuredRows = computed(() => rows.value.filter(row => row.difficulty !== null))
const axisMin = computed(() => Math.min(-1, ...measuredRows.value.map(row => Math.floor(row.discrimination! * 5))) / 5)
const levels = computed(() => Array.from({ length: Math.round((1 - axisMin.value) * 5) + 1 }, (_, at) => (5 - at) / 5))
const x = (difficulty: number) => 56 + difficulty * 820
const y = (discrimination: number) => 34 + (1 - discrimination) / (1 - axisMin.value) * 236
// Questions with the same measures share a point.
const points = computed(() => {
  const rowsByPoint = new Map<string, typeof measuredRows.value>()
  for (const row of measuredRows.value) {
    const key = `${row.difficulty!.toFixed(2)} ${row.discrimination!.toFixed(2)}`
    rowsByPoint.set(key, [...rowsByPoint.get(key) ?? [], row])
  }
  return [...rowsByPoint.values()].map(same => ({ ...same[0]!, label: same.map(row => row.number).join('、') }))
})
</script>

<template>
  <LoadState v-slot="{ data }" :load="load">
    <h1>试题分析：{{ plainText(data.course) }}</h1>
    <p class="hint">
      依据该课程已阅完的答卷，共 {{ data.papers }} 份（<RouterLink :to="`/sittings?courseId=${id}`">全部成绩</RouterLink>）。
      难度为平均得分率，越大越容易；区分度为总分最高和最低各 27% 的考生在本题上的得分率之差。
    </p>
    <section class="card gap-around">
      <EmptyState v-if="!measuredRows.length" kind="empty" title="答卷数量不足" :detail="`每道题至少有 ${data.least} 人次作答，才计算难度和区分度；人数过少时结果不具参考性。`" />
      <svg v-else viewBox="0 0 920 320" role="img" aria-label="各题的难度和区分度，数值见下表">
        <rect :x="x(hardLimit)" :y="y(1)" :width="x(easyLimit) - x(hardLimit)" :height="y(weakLimit) - y(1)" class="fit" />
        <text :x="x(hardLimit) + 8" :y="y(weakLimit) - 8">合适的范围</text>
        <g v-for="level in levels" :key="level">
          <line :x1="x(0)" :x2="x(1)" :y1="y(level)" :y2="y(level)" :class="{ zero: level === 0 }" />
          <text :x="x(0) - 8" :y="y(level) + 4" text-anchor="end">{{ level.toFixed(1) }}</text>
        </g>
        <text v-for="at in 6" :key="at" :x="x((at - 1) / 5)" y="290" text-anchor="middle">{{ ((at - 1) / 5).toFixed(1) }}</text>
        <text x="8" y="16">区分度</text>
        <text :x="x(0.5)" y="312" text-anchor="middle">难 ← 难度（得分率） → 易</text>
        <g v-for="point in points" :key="point.id">
          <title>{{ point.label }}：{{ point.verdict.word }}</title>
          <circle :cx="x(point.difficulty!)" :cy="y(point.discrimination!)" r="6" :class="point.verdict.tone" />
          <text v-if="points.length <= 40" :x="x(point.difficulty!) + 9" :y="y(point.discrimination!) - 5">{{ point.label }}</text>
        </g>
      </svg>
    </section>
    <el-table :data="rows" size="small" empty-text="题库暂无试题">
      <TableColumn v-slot="{ row }" :of="rows" label="序号" width="64">{{ row.number }}</TableColumn>
      <TableColumn v-slot="{ row }" :of="rows" label="题干" min-width="320">
        <RouterLink :to="{ path: '/exam-questions', query: { courseId: id, q: row.stem.slice(0, 20) } }">{{ plainText(row.stem.slice(0, 80)) }}</RouterLink>
      </TableColumn>
      <TableColumn v-slot="{ row }" :of="rows" label="题型" width="110">{{ words.ExamQuestionKind[row.kind].word }}</TableColumn>
      <TableColumn v-slot="{ row }" :of="rows" label="作答人次" width="90" align="right">{{ row.attempts }}</TableColumn>
      <TableColumn v-slot="{ row }" :of="rows" label="难度" width="90" align="right">{{ row.difficulty?.toFixed(2) ?? '不计算' }}</TableColumn>
      <TableColumn v-slot="{ row }" :of="rows" label="区分度" width="90" align="right">{{ row.discrimination?.toFixed(2) ?? '不计算' }}</TableColumn>
      <TableColumn v-slot="{ row }" :of="rows" label="评价" width="120"><StateTag v-bind="row.verdict" /></TableColumn>
    </el-table>
  </LoadState>
</template>

<style scoped>
svg { display: block; width: 100%; max-width: 1000px; margin: auto; }
text { fill: var(--ink-2); font-size: 12px; }
line { stroke: var(--line); }
.zero { stroke: var(--ink-3); }
.fit { fill: var(--accent-soft); }
circle.good { fill: var(--in-time); }
circle.near { fill: var(--near); }
circle.bad { fill: var(--overdue); }
</style>
