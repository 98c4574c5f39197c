<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRouter } from 'vue-router'
import { get } from '@/api/client'
import { priorities, taskStates } from '@/features/matters/tasks/task'
import { recordStates } from '@/features/matters/inspections/record'
import ClueHits from '@/features/matters/targeting/ClueHits.vue'
import OuterDay from '@/features/matters/complaints/OuterDay.vue'
import PartnerNote from '@/features/exchange/upward/PartnerNote.vue'
import OutletVideo from '@/features/registry/cameras/OutletVideo.vue'
import SightingOfClue from '@/features/matters/sightings/SightingOfClue.vue'
import { usePage } from '@/frame/usePage'
import { useSession } from '@/frame/session'
import RequestForm from '@/ui/RequestForm.vue'
import DateTimeText from '@/ui/DateTimeText.vue'
import DeadlineTag from '@/ui/DeadlineTag.vue'
import DetailPage from '@/ui/DetailPage.vue'
import LoadState from '@/ui/LoadState.vue'
import { actionButtons } from '@/ui/nextActions'
import PaperLinks from '@/ui/PaperLinks.vue'
import StateTag from '@/ui/StateTag.vue'
import { historyOf } from '@/ui/history'
import { useLiveFor } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { factText, plainText, sizeText, today } from '@/ui/format'
import ClueActs from './ClueActs.vue'
import LookAtInformant from './LookAtInformant.vue'
import { clueStates } from './clue'

const router = useRouter()
const columns = matchMedia('(max-width: 700px)').matches ? 1 : 2
const page = usePage(() => load.data.value?.number)
const id = page.param('id')
const load = useLoad(() => get(`/api/clues/${id}`))
useLiveFor(load, ['clues', 'tasks'], () => void load.reload())

const openAct = ref('')
const session = useSession()
const mayReadClues = session.may('readClues')
const isAssistOpen = ref(false)
const acts = computed(() => actionButtons(load.data.value?.next, { verify: { primary: true }, openCase: { primary: true } }))

function onAction(key: string) {
  if (key === 'openCase') void router.push(`/clues/${id}/case`)
  else openAct.value = key
}
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <DetailPage :title="`线索 ${data.number}`" :subtitle="`${data.target} · ${data.divisionName}`" :state="clueStates[data.state]"
        :due="data.filingDue ?? null" :progress="data.progress" :done="!data.running"
        :provisional="data.filingProvisional" :due-why="() => get(`/api/clues/${id}/filing-clock`)" :acts="acts" :time-line="historyOf(data.steps)"
        @act="onAction"
        :sections="[
          { key: 'facts', title: '线索登记' },
          { key: 'review', title: '初核与答复' },
          ...mayReadClues ? [
            { key: 'tasks', title: '任务', count: data.tasks.length },
            { key: 'records', title: '检查笔录', count: data.inspections.length },
            { key: 'thread', title: '同一事项的线索', count: data.thread.length }
          ] : []
        ]">
        <template #acts>
          <el-button v-if="session.may('handleTasks') && (!data.filingDone || data.state === 'filed')" @click="isAssistOpen = true">请求协查</el-button>
          <el-button v-if="data.next.some(next => next.act === 'openCase' && !next.blocked)" @click="router.push(`/clues/${id}/spot-penalty`)">当场处罚</el-button>
        </template>
        <template #section-facts>
          <OuterDay v-if="data.outerDueAt" :channel="data.outerChannel" :due="data.outerDueAt" :of="{ clueId: data.id }" />
          <SightingOfClue v-if="data.sourceCode === 'routine_inspection' && session.may('readClues')" :clue-id="data.id" />
          <div v-if="data.doubles.length" class="note">
            可能为同一事项，核实时可一并办理：
            <p v-for="one in data.doubles" :key="one.id">
              <RouterLink :to="`/clues/${one.id}`">{{ one.number }}</RouterLink> {{ clueStates[one.state].word }}：{{ plainText(one.content).slice(0, 80) }}
            </p>
          </div>
          <p v-if="data.dispute" class="note">
            与{{ plainText(data.dispute.with) }}对管辖有争议，{{ plainText(data.dispute.arbiter) }}{{
              data.dispute.outcome ? `指定由${plainText(data.dispute.outcome)}管辖` : '尚未指定' }}。
          </p>
          <el-descriptions :column="columns" border size="small">
            <el-descriptions-item label="线索来源">{{ data.source }}</el-descriptions-item>
            <el-descriptions-item label="发现时间"><DateTimeText :value="data.foundAt" /></el-descriptions-item>
            <el-descriptions-item label="被反映对象">
              <RouterLink v-if="data.enterpriseId && mayReadClues" :to="`/sources/${data.enterpriseId}`">{{ plainText(data.target) }}</RouterLink>
              <template v-else>{{ plainText(data.target) }}</template>
            </el-descriptions-item>
            <el-descriptions-item label="排放口">{{ data.outletName ?? '未指明' }}</el-descriptions-item>
            <el-descriptions-item label="地点" :span="columns">{{ plainText(data.place) }}</el-descriptions-item>
            <el-descriptions-item label="事项" :span="columns">
              <span class="text">{{ plainText(data.content) }}</span>
              <LookAtInformant v-if="session.may('triageClues') && (data.sealed || `${data.content}${data.place}`.includes('***'))" :id="data.id" of="clues"
                :files="data.files" />
            </el-descriptions-item>
            <el-descriptions-item label="优先级" :span="columns">
              <StateTag v-bind="priorities[data.priority]" /> {{ data.weights.map(one => `${one.why}，${one.points} 分`).join('；') || '无加分情形' }}
            </el-descriptions-item>
            <el-descriptions-item label="环境要素">{{ data.element }}</el-descriptions-item>
            <el-descriptions-item label="督办单">
              <RouterLink v-if="data.orderId" :to="`/orders/${data.orderId}`">{{ data.orderNumber }}</RouterLink>
              <template v-else>无</template>
            </el-descriptions-item>
            <el-descriptions-item v-if="data.origin" label="依据">
              <RouterLink :to="data.origin">
                {{ data.origin.startsWith('/tracings/') ? '溯源结果' : data.origin.startsWith('/cross-checks') ? '数据碰撞' : '非现场发现' }}
              </RouterLink>
            </el-descriptions-item>
            <el-descriptions-item v-if="data.patrol" label="网格巡查">
              <RouterLink :to="`/grids/patrols/${data.patrol.id}`">{{ plainText(data.patrol.gridName) }}</RouterLink>
            </el-descriptions-item>
            <el-descriptions-item label="登记"><DateTimeText :value="data.registeredAt" /> · {{ data.registeredByName }}</el-descriptions-item>
            <el-descriptions-item label="承办机构">{{ data.handlerName ?? '未指定' }}</el-descriptions-item>
          </el-descriptions>
          <OutletVideo v-if="data.outletId" :outlet="data.outletId" :from="data.factFrom" :until="data.factTo" />
          <ClueHits v-if="mayReadClues" :id="id" />
          <ul v-if="data.files.length" class="files">
            <li v-for="file in data.files" :key="file.id">
              <a :href="`/api/files/${file.id}`" target="_blank">{{ plainText(file.name) }}</a> <span class="hint">{{ sizeText(file.size) }}</span>
            </li>
          </ul>
        </template>
        <template #section-review>
          <p v-if="data.state === 'registered' && !data.opinion" class="hint">尚未初核。须在立案期限内完成初核并决定是否立案。</p>
          <el-descriptions v-else :column="1" border size="small">
            <el-descriptions-item v-if="data.opinion" label="处理意见">{{ plainText(data.opinion) }}</el-descriptions-item>
            <el-descriptions-item v-else label="办理情况">{{ clueStates[data.state].word }}</el-descriptions-item>
            <el-descriptions-item v-if="data.transferredTo && !data.transfer" label="移送">{{ plainText(data.transferredTo) }}</el-descriptions-item>
            <el-descriptions-item label="检查结论"><span class="text">{{ data.findings ? plainText(data.findings) : '尚未反馈' }}</span></el-descriptions-item>
            <el-descriptions-item label="答复来源方">{{ data.reply ? plainText(data.reply) : '尚未答复' }}</el-descriptions-item>
            <el-descriptions-item v-if="data.filingExtended" label="立案期限延长">{{ plainText(data.filingExtensionReason ?? '') }}</el-descriptions-item>
          </el-descriptions>
          <el-descriptions v-if="data.transfer" :column="columns" border size="small" class="way">
            <el-descriptions-item :label="data.transfer.out ? '接收单位' : '移送单位'">
              {{ plainText(data.transfer.unit ?? '未登记') }} {{ plainText(data.transfer.letter ?? '') }}
            </el-descriptions-item>
            <el-descriptions-item label="当前环节">
              {{ data.transfer.awaits }} <DeadlineTag v-if="data.transfer.dueOn" :due="data.transfer.dueOn" dated />
            </el-descriptions-item>
            <el-descriptions-item label="签收日期">{{ factText(data.transfer.receivedOn ?? '未签收') }}</el-descriptions-item>
            <el-descriptions-item label="办理结果">{{ plainText(data.transfer.outcome ?? '未反馈') }}</el-descriptions-item>
          </el-descriptions>
          <PartnerNote v-if="data.transfer?.unit && session.may('readReports')" :unit="data.transfer.unit" :version="data.version" />
          <PaperLinks :papers="data.papers" />
          <p v-if="data.caseId" class="way"><RouterLink :to="`/cases/${data.caseId}`">打开案件</RouterLink></p>
        </template>
        <template #section-tasks>
          <p v-if="!data.tasks.length" class="hint">
            {{ data.state === 'inspecting' ? '到达现场前，任务仅对承办人和负责人显示。' : '核实后在此显示任务。' }}
          </p>
          <ul class="rows">
            <li v-for="task in data.tasks" :key="task.id">
              <RouterLink :to="`/tasks/${task.id}`">{{ task.number }}</RouterLink> <StateTag v-bind="taskStates[task.state]" /> <span>
                {{ plainText(task.title) }}
              </span> <span class="hint">{{ task.crew.length ? task.crew.join('、') : '未派人' }}</span>
            </li>
          </ul>
        </template>
        <template #section-records>
          <p v-if="!data.inspections.length" class="hint">执法人员到达现场后在此显示笔录。</p>
          <ul class="rows">
            <li v-for="record in data.inspections" :key="record.id">
              <RouterLink :to="`/inspections/${record.id}`">
                {{ record.number }}
              </RouterLink>
              <StateTag v-bind="recordStates[record.state]" />
              <DateTimeText :value="record.startedAt" />
            </li>
          </ul>
        </template>
        <template #section-thread>
          <p v-if="!data.thread.length" class="hint">暂无合并办理的线索。</p>
          <ul class="rows">
            <li v-for="one in data.thread" :key="one.id">
              <RouterLink :to="`/clues/${one.id}`">{{ one.number }}</RouterLink> <StateTag v-bind="clueStates[one.state]" /> <span>
                {{ plainText(one.content) }}
              </span>
            </li>
          </ul>
        </template>
      </DetailPage>
      <RequestForm v-model:open="isAssistOpen" path="/api/assist-requests" title="请求协助调查" verb="发出协助调查函" next="证据及取证经过交回后，由您核对接收。"
        :initial="{ dueOn: today(15) }" :extra-body="{ clueId: id }" @done="made => router.push(`/assist-requests/${(made as { id: string }).id}`)" />
      <ClueActs v-model="openAct" :clue="data" @done="load.reload()" />
    </template>
  </LoadState>
</template>

<style scoped>
.text { white-space: pre-wrap; overflow-wrap: anywhere; }
.files, .rows { list-style: none; margin: var(--gap-2) 0 0; padding: 0; display: flex; flex-direction: column; gap: var(--gap-2); }
.rows li { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-2); }
.way { margin-top: var(--gap-3); }
.note { margin-bottom: var(--gap-3); padding: var(--gap-2) var(--gap-3); background: #fdf6e3; border: 1px solid #ecd9a0; border-radius: var(--radius); }
</style>
