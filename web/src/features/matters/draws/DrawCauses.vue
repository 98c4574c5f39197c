<script setup lang="ts">
import { ElMessage } from 'element-plus'
import { computed, ref, watch } from 'vue'
import { post } from '@/api/client'
import type { FormValues } from '@/ui/formOptions'
import RequestForm from '@/ui/RequestForm.vue'
import BulkButton from '@/ui/bulk/BulkButton.vue'
import { perform, confirmAction, showSuccess } from '@/ui/feedback'
import { DAY, dayText, plainText, toMillis } from '@/ui/format'
import { picked, seemsShut, useSending, type OpenVisit, type Progress, type Shown } from './progress'

/** The causes that delay the visits of a draw, with one row and one action for each cause. */
const props = defineProps<{ id: string, version: number, progress: Progress, mayDispatch: boolean }>()
const emit = defineEmits<{ done: [], show: [shown: Shown], sending: [now: boolean] }>()
type Cause = Progress['causes'][number]

const remedies = {
  inspector: { word: '递补人员', detail: '从名录库随机递补，原因随结果公开' },
  firm: { word: '递补对象', detail: '撤销任务，从同一类对象中随机递补' },
  replan: { word: '重新排期', detail: '收回后安排到人员空闲的工作日' },
  send: { word: '按抽取派发', detail: '按抽中的人员安排到各个工作日' },
  byHand: { word: '另行指定', detail: '逐项指定人员，并写明原因' },
} as const
const visitsOf = (cause: Cause) => props.progress.tasks.filter(one => cause.taskIds.includes(one.id))
function describeCounties(visits: OpenVisit[]) {
  const names = [...new Set(visits.map(one => one.county))]
  return names.length > 2 ? `${names.length} 个区县` : names.join('、')
}
const underReview = computed(() => props.progress.tasks.filter(one => one.state === 'feedback' || one.state === 'verified'))
const cleanVisits = computed(() => underReview.value.filter(one => !one.found))
const foundVisits = computed(() => underReview.value.filter(one => one.found))
const shutGroup = computed(() => ({ title: '两次上门无人，疑似停产', visits: props.progress.tasks.filter(seemsShut) }))
const unsignedGroup = computed(() => ({ title: '检查审批表尚未签批', visits: props.progress.tasks.filter(one => one.unsigned) }))
const resentCount = computed(() => shutGroup.value.visits.filter(one => one.visitOn).length)
const daysWaited = computed(() => Math.floor(Math.max(0, ...cleanVisits.value.map(one => toMillis(props.progress.today) - toMillis(one.feedbackAt!))) / DAY))

const { told, send } = useSending(props.id)
watch(told, now => emit('sending', Boolean(now)))
const isSendOpen = ref(false)
const busyKey = ref('')

async function sendAll(visitOn: string, perDay?: number) {
  const sent = await send(visitOn, perDay)
  const remote = sent.remote ? `，${sent.remote} 家在正面清单内，改为非现场检查` : ''
  if (sent.count || sent.remote) showSuccess(`已派发 ${sent.count} 家${remote}`)
  const reasons = [...new Set(sent.left.map(one => one.reason))].slice(0, 3).join('')
  if (sent.left.length) ElMessage({ type: 'warning', message: `${sent.left.length} 家未派发：${plainText(reasons)}`, duration: 8000 })
}
const sendAsEntered = ({ visitOn, perDay }: FormValues) => sendAll(visitOn as string, perDay as number | undefined)

async function applyRemedy(cause: Cause) {
  const { word, detail } = remedies[cause.remedy]
  if (cause.remedy === 'byHand') { emit('show', { title: cause.words, visits: visitsOf(cause) }); return }
  if (cause.remedy === 'send') { isSendOpen.value = true; return }
  if (!await confirmAction(`${plainText(cause.words)}，涉及 ${cause.taskIds.length} 家。${detail}。`, word)) return
  busyKey.value = cause.key
  await perform(async () => {
    await post(`/api/draws/${props.id}/substitute`, { version: props.version, cause: cause.key })
    if (props.progress.all.toDispatch < props.progress.all.total) await sendAll(props.progress.nextWorkday)
  })
  busyKey.value = ''
  emit('done')
}
</script>

<template>
  <ul class="causes">
    <li v-for="(cause, at) in progress.causes" :key="cause.key" :class="cause.remedy === 'send' ? 'near' : 'bad'">
      <button type="button" class="what" @click="emit('show', { title: cause.words, visits: visitsOf(cause) })">
        <span class="count">{{ cause.taskIds.length }}<small> 家</small></span>
        <span><b>{{ plainText(cause.words) }}</b><span class="hint">{{ describeCounties(visitsOf(cause)) }} · {{ remedies[cause.remedy].detail }}</span></span>
      </button>
      <el-button v-if="mayDispatch" :type="at ? 'default' : 'primary'" :loading="busyKey === cause.key" :disabled="Boolean(busyKey)"
        @click="applyRemedy(cause)">
        {{ (busyKey === cause.key && told) || remedies[cause.remedy].word }}
      </el-button>
    </li>
    <li v-if="unsignedGroup.visits.length" class="near">
      <button type="button" class="what" @click="emit('show', unsignedGroup)">
        <span class="count">{{ unsignedGroup.visits.length }}<small> 家</small></span>
        <span><b>{{ unsignedGroup.title }}</b><span class="hint">请局领导在检查日期前签批</span></span>
      </button>
      <el-button @click="emit('show', unsignedGroup)">查看任务</el-button>
    </li>
    <li v-if="cleanVisits.length" class="near">
      <button type="button" class="what" @click="emit('show', { title: '未发现问题，尚未核验', visits: cleanVisits })">
        <span class="count">{{ cleanVisits.length }}<small> 家</small></span>
        <span><b>未发现问题，尚未核验</b><span class="hint">{{ daysWaited ? `最长已等待 ${daysWaited} 天 · ` : '' }}可集中核验，须在公开前完成</span></span>
      </button>
      <BulkButton :things="picked(cleanVisits)" act="finish" word="批量核验" :type="progress.causes.length ? 'default' : 'primary'" @done="emit('done')" />
    </li>
    <li v-if="foundVisits.length" class="near">
      <button type="button" class="what" @click="emit('show', { title: '发现问题，尚未办结', visits: foundVisits })">
        <span class="count">{{ foundVisits.length }}<small> 家</small></span>
        <span><b>发现问题，尚未办结</b><span class="hint">须逐件核验</span></span>
      </button>
      <el-button @click="emit('show', { title: '发现问题，尚未办结', visits: foundVisits })">逐件核验</el-button>
    </li>
    <li v-if="shutGroup.visits.length" class="near">
      <button type="button" class="what" @click="emit('show', shutGroup)">
        <span class="count">{{ shutGroup.visits.length }}<small> 家</small></span>
        <span><b>{{ shutGroup.title }}</b><span class="hint">{{ resentCount ? `${resentCount} 家已再次排期 · ` : '' }}档案改为停产后可递补对象</span></span>
      </button>
      <el-button @click="emit('show', shutGroup)">核实停产</el-button>
    </li>
    <li v-if="!progress.causes.length && !underReview.length && !shutGroup.visits.length && !unsignedGroup.visits.length" class="hint calm">
      {{ progress.tasks.length ? '暂无受阻任务：均已排期，人员均可到场。' : '全部办结。' }}
    </li>
  </ul>
  <RequestForm v-model:open="isSendOpen" :path="`/api/draws/${id}/send`" title="按抽取派发" :next="told || '每家一张审批表；检查人员的时限自各自的检查日起算。'"
    :initial="{ visitOn: progress.nextWorkday }" :send="sendAsEntered" @done="emit('done')"
    :overrides="{ visitOn: { hint: `自该日起尽早安排，最迟至${dayText(progress.visitBy)}，避开休息日、请假日及证件到期后的日期。` } }" />
</template>

<style scoped>
.causes { flex: 1; max-height: 320px; margin: 0; padding: 0; overflow-y: auto; list-style: none; }
li { display: flex; align-items: center; gap: var(--gap-3); padding: 8px var(--gap-4) 8px 0; border-top: 1px solid var(--line); }
li.bad { border-left: 3px solid var(--overdue); background: #fdf3f2; } li.near { border-left: 3px solid var(--near); }
.calm { padding: var(--gap-6) var(--gap-4); }
.what { display: flex; flex: 1; align-items: center; gap: var(--gap-3); min-width: 0; padding: 0; border: 0; background: none; }
.what { font: inherit; text-align: left; color: inherit; cursor: pointer; } .what:hover b { color: var(--accent); }
.what b, .what .hint { display: block; } .what .hint { font-size: 12px; }
.count { flex: none; width: 58px; font-size: 20px; font-weight: 600; text-align: right; white-space: nowrap; } .count small { font-size: 12px; }
.bad .count { color: var(--overdue-text); } .near .count { color: var(--near-text); }
</style>
