<script setup lang="ts">
import { computed } from 'vue'
import { words } from '@/api/words'
import DeadlineTag from '@/ui/DeadlineTag.vue'
import StateTag from '@/ui/StateTag.vue'
import { dayName, dayText, plainText, shortText } from '@/ui/format'
import type { Beside, Progress } from './complaint'
import StepCard from './StepCard.vue'

/** 核查情况: what the officers recorded and what was ordered afterwards. Until there is a record, shows the findings of the last visit. */
const props = defineProps<{ beside?: Beside, progress: Progress, lastVisit?: Progress['lastVisit'], due?: boolean }>()
const inspection = computed(() => props.progress.seen)
const furtherFaults = computed(() => inspection.value?.faults.filter(fault => !inspection.value?.findings.some(finding => finding.includes(fault))) ?? [])
const order = computed(() => props.progress.case?.order ?? props.progress.siteOrder)
const priorVisit = computed(() => props.lastVisit ?? props.progress.lastVisit)
const note = computed(() => {
  const arrivedAt = props.progress.task?.arrivedAt
  if (inspection.value) return `${shortText(inspection.value.at)} ${inspection.value.onSite ? '到场' : '非现场检查'}`
  return arrivedAt ? `${shortText(arrivedAt)} 到场，${props.progress.task?.state === 'awaitingResults' ? '待监测结果' : '尚未反馈'}` : '尚未到场'
})
</script>

<template>
  <StepCard :number="3" title="核查情况" :stands="inspection ? 'done' : due ? 'due' : 'ahead'" :note="note">
    <template v-if="inspection" #aside><RouterLink :to="inspection.path">{{ inspection.onSite ? '检查笔录' : '任务' }} ›</RouterLink></template>
    <template v-if="inspection">
      <p>
        <StateTag :word="inspection.found ? '发现问题' : '未发现问题'" :tone="inspection.found ? 'bad' : 'good'" />
        <b v-if="inspection.asked">　检查 {{ inspection.asked }} 项{{ inspection.faults.length ? `，${inspection.faults.length} 项发现问题` : '' }}</b>
      </p>
      <ul class="found">
        <li v-for="(finding, at) in inspection.findings" :key="at" :class="inspection.found ? 'bad' : 'good'">{{ plainText(finding) }}</li>
        <li v-for="(fault, at) in furtherFaults" :key="`f${at}`" class="bad">{{ plainText(fault) }}</li>
        <li v-if="inspection.faults.length && inspection.asked > inspection.faults.length"
          class="good">其余 {{ inspection.asked - inspection.faults.length }} 项未记录问题</li>
      </ul>
      <div v-if="inspection.photos.length" class="photos">
        <a v-for="photo in inspection.photos" :key="photo.fileId" :href="`/api/files/${photo.fileId}`" target="_blank" rel="noopener">
          <img :src="`/api/files/${photo.fileId}`" alt=""><small>{{ plainText(photo.subject) }}</small>
        </a>
      </div>
    </template>
    <template v-else>
      <p v-if="progress.task?.returnReason" class="fault">{{ words.TaskState[progress.task.state].word }}：{{ plainText(progress.task.returnReason) }}</p>
      <p class="hint">执法人员封存笔录后（如已采样，则在取得监测结果后），结论、问题和照片在此显示。</p>
      <div v-if="priorVisit" class="last">
        <h3>上次发现的问题 <RouterLink
          :to="`/tasks/${priorVisit.taskId}`">{{ [dayText(priorVisit.at), priorVisit.crew.join('、')].filter(Boolean).join(' · ') }}</RouterLink></h3>
        <ul class="found"><li :class="priorVisit.found ? 'bad' : 'good'">{{ plainText(priorVisit.findings) || (priorVisit.found ? '发现问题' : '未发现问题') }}</li></ul>
      </div>
    </template>
    <ul class="rows">
      <li v-if="inspection?.measures"><b>现场处置</b><span class="wide">{{ plainText(inspection.measures) }}</span></li>
      <li v-if="order">
        <b>责令改正</b><span class="wide">{{ dayName(order.servedOn) }}送达，限{{ dayName(order.by) }}前</span>
        <RouterLink class="end" :to="`/papers/${order.paperId}`">文书 ›</RouterLink>
      </li>
      <li v-if="order?.reinspectedOn">
        <b>复查</b><span class="wide">{{ dayName(order.reinspectedOn) }}，{{ order.corrected ? '已改正' : progress.case ? '见案件' : '见现场责令改正' }}</span>
      </li>
      <li v-for="problem in progress.problems" :key="problem.id">
        <b>整改</b><RouterLink class="wide cut one-line" :to="`/problems/${problem.id}`">{{ plainText(problem.matter) }}</RouterLink>
        <span class="end">
          {{ problem.withCase && problem.state !== 'closed' ? '随案件办理' : words.ProblemState[problem.state].word }}{{
            problem.by && problem.state !== 'closed' ? `，${dayName(problem.by)}前` : '' }}
        </span>
      </li>
      <li v-if="progress.case">
        <b>案件</b><RouterLink class="wide" :to="`/cases/${progress.case.id}`">{{ beside?.clue?.decision ?? '尚未作出决定' }}</RouterLink>
        <span class="end">{{ progress.case.state }}</span>
      </li>
      <li v-else-if="progress.filingDue">
        <b>立案</b><span class="wide">待提请，{{ dayName(progress.filingDue) }}前</span><DeadlineTag class="end" :due="progress.filingDue" />
      </li>
    </ul>
  </StepCard>
</template>

<style scoped>
.found { margin: 0; padding: 0; list-style: none; } .found li { position: relative; padding: 2px 0 2px 20px; white-space: pre-wrap; }
.found li::before { position: absolute; left: 2px; font-weight: 600; }
li.bad::before { content: '×'; color: var(--overdue); } li.good::before { content: '√'; color: var(--in-time); }
.photos { display: grid; grid-template-columns: repeat(3, minmax(0, 1fr)); gap: var(--gap-2); }
.photos img { display: block; width: 100%; height: 66px; border: 1px solid var(--line); border-radius: var(--radius); object-fit: cover; }
.photos small { color: var(--ink-2); font-size: 12px; }
.last { padding-top: 10px; border-top: 1px solid var(--line); } .last a { font-size: 12px; font-weight: 400; }
</style>
