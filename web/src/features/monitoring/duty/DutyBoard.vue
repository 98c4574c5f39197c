<script setup lang="ts">
import { ElMessage } from 'element-plus'
import { onBeforeUnmount, ref, watch } from 'vue'
import { call, get } from '@/api/client'
import { colours } from '@/features/monitoring/verdicts/verdict'
import OutletVideo from '@/features/registry/cameras/OutletVideo.vue'
import { useDivisions } from '@/frame/divisions'
import PageTitle from '@/frame/PageTitle.vue'
import { useSession } from '@/frame/session'
import RequestForm from '@/ui/RequestForm.vue'
import LoadState from '@/ui/LoadState.vue'
import EmptyState from '@/ui/EmptyState.vue'
import StateTag from '@/ui/StateTag.vue'
import { showSuccess } from '@/ui/feedback'
import { useLive } from '@/ui/useLive'
import { useLoad, useFollowingLoad } from '@/ui/useLoad'
import { plainText, shortText, spanText, toMillis } from '@/ui/format'
import { useNow } from '@/ui/useNow'
import type { FormValues } from '@/ui/formOptions'
import AlarmPictures from './AlarmPictures.vue'
import DutyDesk from './DutyDesk.vue'
import type { Alarm } from './duty'
import { makeBell } from './sound'
import { sentenceText } from '../verdicts/sentence'

/** 值守: the open alarms, most severe first and then newest first. The person on duty acknowledges each with a note. */
const session = useSession()
const divisions = useDivisions()
const clock = useNow()
const currentDuty = useLoad(() => get('/api/duty/now'))
const alarms = useFollowingLoad(() => get('/api/duty/alarms', { state: 'open', size: 100, division: divisions.chosen || undefined }))
useLive('duty', () => { void alarms.reload(); void currentDuty.reload() })

const levels = ['blue', 'yellow', 'orange', 'red']
const sortBySeverity = (all: readonly Alarm[]) => [...all].sort((one, other) => levels.indexOf(other.colour) - levels.indexOf(one.colour))

const bell = makeBell()
const isSoundOn = ref(false)
watch(isSoundOn, on => { if (on) bell.on(); else bell.off() })
onBeforeUnmount(() => bell.off())
const announcedCounts = new Map<string, number>()
let hasLoaded = false
watch(() => alarms.data.value, page => {
  const newAlarm = page?.items.find(alarm => (announcedCounts.get(alarm.id) ?? 0) < alarm.times)
  if (hasLoaded && newAlarm) bell.ring(newAlarm.colour)
  page?.items.forEach(alarm => announcedCounts.set(alarm.id, alarm.times))
  if (page) hasLoaded = true
})

const expandedId = ref('')
const chosenIds = ref<string[]>([])
const formAlarms = ref<Alarm[]>([])
const open = ref(false)
const commonNotes = ['已电话通知企业核实', '已转属地分局现场核查', '设备检修，已核实', '数据已恢复正常']

function openForm(selectedAlarms: Alarm[]) {
  formAlarms.value = selectedAlarms
  open.value = true
}
async function send(body: FormValues) {
  const note = body.note as string
  const [only, ...more] = formAlarms.value
  if (more.length === 0) {
    await call('POST', `/api/duty/alarms/${only!.id}/acknowledge`, { note })
    showSuccess('已记录处置')
    return
  }
  const result = await call('POST', '/api/duty/alarms/acknowledge', { ids: formAlarms.value.map(one => one.id), note })
  if (result.answered) showSuccess(`已处置 ${result.answered} 条报警`)
  if (result.refused.length) ElMessage({ type: 'warning', message: result.refused.join('；'), duration: 8000, showClose: true })
}
function onDone() {
  chosenIds.value = []
  void alarms.reload()
  void currentDuty.reload()
}
</script>

<template>
  <div class="duty">
    <section class="card board">
      <header class="line in-row-wide gap-below">
        <PageTitle><StateTag v-if="alarms.data.value" :word="`未处置 ${alarms.data.value.total} 条`" :tone="alarms.data.value.total ? 'bad' : 'good'" /></PageTitle>
        <el-button v-if="chosenIds.length" type="primary" @click="openForm(alarms.data.value!.items.filter(one => chosenIds.includes(one.id)))">
          处置所选 {{ chosenIds.length }} 条
        </el-button>
        <el-switch v-model="isSoundOn" active-text="声音提醒" aria-label="声音提醒" />
        <RouterLink to="/duty/alarms">报警记录 ›</RouterLink>
      </header>
      <LoadState :load="alarms">
        <template #default="{ data }">
          <EmptyState v-if="data.items.length === 0" kind="empty" title="暂无未处置的报警" detail="超标、断线、数据缺失和督办逾期发生后即在此显示，并可开启声音提醒。" />
          <ol v-else class="alarms unmarked">
            <li v-for="alarm in sortBySeverity(data.items)" :key="alarm.id" :class="`level-${alarm.colour}`">
              <input v-if="session.may('standDuty')" v-model="chosenIds" type="checkbox" :value="alarm.id"
                :aria-label="`选择 ${alarm.enterpriseName} ${alarm.title}`">
              <button type="button" class="row" :aria-expanded="expandedId === alarm.id" @click="expandedId = expandedId === alarm.id ? '' : alarm.id">
                <StateTag v-bind="colours[alarm.colour] ?? { word: '一般' }" />
                <b>{{ plainText(alarm.title) }}{{ alarm.times > 1 ? `等 ${alarm.times} 条报警` : '' }}</b>
                <span class="who">{{ plainText(alarm.enterpriseName) }}</span>
                <StateTag v-if="alarm.toldAt" word="已催办" tone="near" />
                <span class="when">{{ spanText(clock - toMillis(alarm.at)) }}前</span>
                <span v-if="expandedId !== alarm.id" class="gist">{{ sentenceText(alarm.sentence.split('\n')[0]!) }}</span>
              </button>
              <div v-if="expandedId === alarm.id" class="more">
                <p v-for="line in alarm.sentence.split('\n')" :key="line">{{ sentenceText(line) }}</p>
                <AlarmPictures :alarm="alarm.id" />
                <OutletVideo :outlet="alarm.outletId" />
                <p class="hint">{{ shortText(alarm.at) }} · 报警{{ alarm.position }} · <RouterLink :to="alarm.path">查看详情</RouterLink></p>
              </div>
              <el-button v-if="session.may('standDuty')" size="small" type="primary" class="act" @click="openForm([alarm])">处置</el-button>
            </li>
          </ol>
          <p v-if="data.total > data.items.length" class="hint">仅显示最近 {{ data.items.length }} 条，其余见报警记录。</p>
        </template>
      </LoadState>
    </section>
    <DutyDesk :load="currentDuty" @changed="onDone" />
    <RequestForm v-model:open="open" path="/api/duty/alarms/acknowledge" verb="记录处置" :send="send"
      :title="formAlarms.length > 1 ? `处置 ${formAlarms.length} 条报警` : `处置报警：${plainText(formAlarms[0]?.title ?? '')}`" @done="onDone">
      <template #above>
        <p v-for="one in formAlarms.slice(0, 6)" :key="one.id">{{ plainText(one.enterpriseName) }}：{{ sentenceText(one.sentence.split('\n')[0]!) }}</p>
        <p v-if="formAlarms.length > 6" class="hint">另有 {{ formAlarms.length - 6 }} 条</p>
      </template>
      <template #default="{ values }">
        <p class="usual"><button v-for="words in commonNotes" :key="words" type="button" class="as-link" @click="values.note = words">{{ words }}</button></p>
      </template>
    </RequestForm>
  </div>
</template>

<style scoped>
.duty { display: grid; grid-template-columns: minmax(0, 1fr) 340px; align-items: start; gap: var(--gap-4); }
.line h1 { display: flex; align-items: center; gap: var(--gap-2); margin-right: auto; }
.alarms li {
  position: relative; display: grid; grid-template-columns: auto minmax(0, 1fr); align-items: center; border-bottom: 1px solid var(--line);
  border-left: 4px solid var(--line); padding-right: 76px;
}
.level-blue { border-left-color: #2f6fb7 !important; }
.level-yellow { border-left-color: #d6a400 !important; }
.level-orange { border-left-color: #d9730d !important; }
.level-red { border-left-color: #c0392b !important; }
.row {
  display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-2); width: 100%;
  padding: 10px var(--gap-3); border: 0; background: none; text-align: left; cursor: pointer;
}
input { margin: 0 0 0 10px; } .alarms li > .row:first-child, .more { grid-column: 1 / -1; }
.who { color: var(--ink-2); overflow-wrap: anywhere; }
.gist { flex-basis: 100%; overflow: hidden; color: var(--ink-2); font-size: 13px; text-overflow: ellipsis; white-space: nowrap; }
.when { margin-left: auto; color: var(--ink-3); white-space: nowrap; font-variant-numeric: tabular-nums; }
.more { padding: 0 var(--gap-3) var(--gap-3); } .act { position: absolute; top: 8px; right: 8px; }
.usual { display: flex; flex-wrap: wrap; gap: var(--gap-3); }
@media (max-width: 1100px) { .duty { grid-template-columns: minmax(0, 1fr); } }
</style>
