<script setup lang="ts">
import { computed, watch } from 'vue'
import { get, type Query } from '@/api/client'
import type { QueryOf, Schemas } from '@/api/served'
import { UNFINISHED } from '@/ui/list/useList'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { DAY, dayText, toMillis } from '@/ui/format'
import { taskStates } from './task'

type Stage = Schemas['TaskStagesStage']

/** The five stages above the task list, and the breakdown of the selected stage. Each number opens the rows that it counts. */
const props = defineProps<{ state: string, result?: string, asked: Query }>()
const emit = defineEmits<{ show: [state: string, result: string] }>()

const conditions = computed(() => ({ ...props.asked, state: undefined, sort: undefined, result: undefined }) as QueryOf<'/api/tasks/stages'>)
const load = useLoad(() => get('/api/tasks/stages', conditions.value))
let timer: ReturnType<typeof setTimeout> | undefined
watch(() => JSON.stringify(conditions.value), () => { clearTimeout(timer); timer = setTimeout(() => void load.reload(), 250) })
useLive('tasks', () => void load.reload())

const stages = computed(() => load.data.value ?? [])
const totalCount = computed(() => stages.value.reduce((sum, stage) => sum + stage.count, 0))
const unfinishedCount = computed(() => totalCount.value - (stages.value.find(stage => stage.key === 'ended')?.count ?? 0))
const shownStage = computed(() => stages.value.find(stage => stage.key === props.state || stage.parts.some(part => part.state === props.state)))

function noteOf({ key, count, late, found, since, lastVisit, parts }: Stage): { text: string, tone?: string } {
  const returnedCount = parts.find(part => part.state === 'returned')?.count
  const days = since ? Math.floor((Date.now() - toMillis(since)) / DAY) : 0
  if (count === 0) return { text: '暂无' }
  if (key === 'ended') return { text: found ? `其中 ${found} 项发现问题` : '未发现问题的任务' }
  if (late) return { text: `${late} 项已逾期${key === 'toReview' && days ? `，最长已等待 ${days} 天` : ''}`, tone: 'bad' }
  if (returnedCount) return { text: `${returnedCount} 项被退回`, tone: 'bad' }
  if (key === 'toReview' && days) return { text: `最长已等待 ${days} 天`, tone: 'near' }
  return { text: key === 'toVisit' && lastVisit ? `最晚排到 ${dayText(lastVisit)}` : '暂无逾期任务' }
}

const chips = computed(() => {
  const stage = shownStage.value
  if (!stage) return []
  const results = [{ result: 'clean', word: '未发现问题', count: stage.clean }, { result: 'found', word: '发现问题', count: stage.found }]
  const hasResults = stage.key === 'toReview' || stage.key === 'ended'
  return [
    { state: stage.key, result: '', word: '全部', count: stage.count },
    ...(hasResults ? results.map(one => ({ state: stage.key, ...one })) : []),
    ...stage.parts.filter(part => part.state === props.state || !hasResults || (part.count > 0 && part.count < stage.count))
      .map(({ state, count }) => ({ state, result: '', word: taskStates[state].word, count })),
  ]
})
</script>

<template>
  <div class="stages" role="tablist" aria-label="按阶段">
    <button v-if="unfinishedCount" type="button" role="tab" class="all" :aria-selected="state === UNFINISHED" @click="emit('show', UNFINISHED, '')">
      <span>未办结 <b>{{ unfinishedCount }}</b></span>
    </button>
    <button type="button" role="tab" class="all" :aria-selected="!state" @click="emit('show', '', '')">
      <span>全部 <b>{{ load.data.value ? totalCount : '' }}</b></span>
    </button>
    <button v-for="stage in stages" :key="stage.key" type="button" role="tab" :aria-selected="stage === shownStage" @click="emit('show', stage.key, '')">
      <span>{{ stage.word }} <b>{{ stage.count }}</b></span>
      <small :class="noteOf(stage).tone">{{ noteOf(stage).text }}</small>
    </button>
  </div>
  <div v-if="shownStage" class="chips no-print in-row inset">
    <button v-for="chip in chips" :key="chip.word" type="button" :aria-pressed="chip.state === state && chip.result === (result ?? '')"
      @click="emit('show', chip.state, chip.result)">{{ chip.word }} {{ chip.count }}</button>
    <span v-if="shownStage.key === 'toReview'" class="hint">发现问题的任务须逐件核验</span>
  </div>
</template>

<style scoped>
.stages { display: flex; flex: none; min-height: 66px; overflow-x: auto; border-top: 1px solid var(--line); border-bottom: 1px solid var(--line); }
.stages button {
  position: relative; flex: 1; padding: 6px 28px 6px var(--gap-4); border: 0; border-bottom: 3px solid transparent; background: none; color: var(--ink);
  font-weight: 600; text-align: left; white-space: nowrap; cursor: pointer;
}
.stages .all { flex: none; min-width: 110px; border-right: 1px solid var(--line); }
.stages button:not(.all):not(:last-child)::after { content: '›'; position: absolute; top: 18px; right: 12px; color: var(--paused); font-size: 20px; }
.stages button[aria-selected=true] { border-bottom-color: var(--accent); background: var(--accent-soft); color: var(--accent); }
.stages :focus-visible { outline-offset: -3px; }
.stages b { margin-left: 4px; color: var(--ink); font-size: 24px; line-height: 1.25; font-variant-numeric: tabular-nums; }
.stages small { display: block; color: var(--ink-3); font-size: 12px; font-weight: 400; }
.stages .bad { color: var(--overdue-text); }
.stages .near { color: var(--near-text); }
.chips button { padding: 2px 12px; border: 1px solid var(--el-border-color); border-radius: 14px; background: none; color: var(--ink-2); cursor: pointer; }
.chips button[aria-pressed=true] { border-color: var(--accent); background: var(--accent-soft); color: var(--accent); font-weight: 600; }
</style>
