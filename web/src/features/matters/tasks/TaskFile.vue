<script setup lang="ts">
import { computed, defineAsyncComponent, ref, watch } from 'vue'
import { useRouter } from 'vue-router'
import { call, get } from '@/api/client'
import { clueStates } from '@/features/matters/clues/clue'
import { recordStates } from '@/features/matters/inspections/record'
import ImportedNote from '@/features/matters/imported-history/ImportedNote.vue'
import { useSession } from '@/frame/session'
import OuterDay from '@/features/matters/complaints/OuterDay.vue'
import { usePage } from '@/frame/usePage'
import DateTimeText from '@/ui/DateTimeText.vue'
import DetailPage from '@/ui/DetailPage.vue'
import LoadState from '@/ui/LoadState.vue'
import { actionButtons } from '@/ui/nextActions'
import PaperLinks from '@/ui/PaperLinks.vue'
import { perform as doing } from '@/ui/feedback'
import StateTag from '@/ui/StateTag.vue'
import TableColumn from '@/ui/TableColumn.vue'
import { historyOf } from '@/ui/history'
import { rankActions } from '@/ui/progress'
import { useLiveFor } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { words } from '@/api/words'
import { dayText, dueText, hoursText, plainText } from '@/ui/format'
import SourceDoubts from './SourceDoubts.vue'
import TaskActs from './TaskActs.vue'
import { priorities, taskStates, whereAmI } from './task'

const MatterAdvice = defineAsyncComponent(() => import('@/features/staff/experts/MatterAdvice.vue'))
const OutingPanel = defineAsyncComponent(() => import('@/features/matters/tracks/OutingPanel.vue'))
const readsCases = useSession().may('readCases')
const isOfficial = useSession().may('readClues')

const router = useRouter()
const columns = matchMedia('(max-width: 700px)').matches ? 1 : 2
const page = usePage(() => load.data.value?.number)
const id = page.param('id')
const load = useLoad(() => get(`/api/tasks/${id}`))
useLiveFor(load, 'tasks', () => void load.reload())

const currentAct = ref('')
const acts = computed(() => actionButtons(load.data.value?.next, {
  triage: { primary: true },
  dispatch: { primary: true },
  accept: { primary: true },
  arrive: { primary: true, confirm: '确认已到达现场？将开始制作现场检查笔录，并记录到达时间和位置。' },
  verify: { primary: true },
  conclude: { primary: true },
  fill: { primary: true },
  approveExtra: { primary: true, confirm: '批准超过年度上限的检查？申请的理由见“办理记录”。' },
  close: { primary: true },
  remote: { confirm: '确认不开展现场检查，改为查阅监测数据、信用和企业提交的材料？' },
  dismiss: { danger: true },
}))
// A user who has just planned a check, or was notified of a recusal, goes straight to the dialog for choosing the officers.
watch(load.data, task => {
  const wantedAct = ['dispatch', 'reassign'].find(name => name === page.route.query.act)
  if (wantedAct && task?.next.some(one => one.act === wantedAct && !one.blocked)) {
    currentAct.value = wantedAct
    void router.replace({ path: page.route.path })
  }
}, { flush: 'post' })
const openRecord = computed(() => load.data.value?.inspections.find(one => one.state === 'draft'))
const hasOwnAction = computed(() => rankActions(acts.value, load.data.value?.progress.turns).some(act => act.primary))

async function runAction(key: string) {
  const task = load.data.value!
  if (key === 'approveExtra') {
    await doing(() => call('POST', `/api/tasks/${id}/approve-extra`, { version: task.version }), '已批准，可派发')
    await load.reload()
  }
  else if (key === 'remote') {
    await doing(() => call('POST', `/api/tasks/${id}/remote`, { version: task.version }), '已改为非现场检查，不占用检查次数')
    await load.reload()
  }
  else if (key === 'accept') {
    await doing(() => call('POST', `/api/tasks/${id}/accept`, { version: task.version }), '已接受')
    await load.reload()
  }
  else if (key === 'arrive') {
    const place = await whereAmI()
    const createdRecord = await doing(() => call('POST', `/api/tasks/${id}/arrive`, { version: task.version, ...place }), '已开始笔录')
    if (createdRecord) await router.push(`/inspections/${createdRecord.id}`)
    else await load.reload()
  }
  else { currentAct.value = key }
}
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <DetailPage :title="data.title" :subtitle="`${data.number} · ${data.divisionName}`" :state="taskStates[data.state]" :due="data.stepDue ?? null"
        :progress="data.progress" :done="!data.stepDue" :due-why="() => get(`/api/tasks/${id}/step-clock`)" :acts="acts" :time-line="historyOf(data.steps)"
        @act="runAction"
        :sections="[
          { key: 'work', title: '任务' },
          ...data.clues.length ? [{ key: 'clues', title: '线索', count: data.clues.length }] : [],
          { key: 'crew', title: '执法人员', count: data.crew.length },
          ...isOfficial && data.crew.length && !data.importedOn ? [{ key: 'outing', title: '现场动态' }] : [],
          { key: 'result', title: '处置反馈' },
          ...readsCases ? [{ key: 'advice', title: '专家意见' }] : [],
          ...data.looks && !data.importedOn ? [{ key: 'looks', title: '查阅记录', count: data.looks.length }] : []
        ]">
        <template #acts>
          <el-button v-if="openRecord" :type="hasOwnAction ? 'default' : 'primary'"
            @click="router.push(`/inspections/${openRecord.id}`)">{{ data.crew.length ? '打开笔录' : '查看笔录' }}</el-button>
        </template>
        <template #section-work>
          <OuterDay v-if="data.outerDueAt" :channel="data.outerChannel" :due="data.outerDueAt" :of="{ taskId: data.id }"
            :feedback-by="data.feedbackAt ? null : data.feedbackBy" />
          <ImportedNote v-if="data.importedOn" :id="id" :on="data.importedOn" @done="load.reload()" />
          <SourceDoubts v-if="data.enterpriseId && !data.guest && isOfficial && !data.feedbackAt" :enterprise-id="data.enterpriseId" />
          <p v-if="data.unsigned" class="note">{{ plainText(data.unsigned) }}</p>
          <p v-if="data.returnReason && (data.state === 'returned' || data.state === 'rework')" class="note">
            {{ data.state === 'returned' ? '退回理由' : '返工要求' }}：{{ plainText(data.returnReason) }}
          </p>
          <el-descriptions :column="columns" border size="small">
            <el-descriptions-item v-if="!data.progress.turns.length" label="当前环节">{{ data.waitsFor }}</el-descriptions-item>
            <el-descriptions-item label="优先级" :span="data.progress.turns.length ? columns : 1">
              <StateTag v-bind="priorities[data.priority]" /> <StateTag v-if="data.alert" word="战时" tone="bad" />
            </el-descriptions-item>
            <el-descriptions-item label="检查对象">
              <RouterLink v-if="data.enterpriseId && !data.guest && isOfficial" :to="`/sources/${data.enterpriseId}`">{{ plainText(data.target) }}</RouterLink>
              <template v-else>{{ plainText(data.target) }}</template>
            </el-descriptions-item>
            <el-descriptions-item label="排放口">{{ data.outletName ?? '未指明' }}</el-descriptions-item>
            <el-descriptions-item label="地点" :span="columns">{{ plainText(data.place) }}</el-descriptions-item>
            <el-descriptions-item label="事由" :span="columns"><span class="text">{{ plainText(data.facts) }}</span></el-descriptions-item>
            <el-descriptions-item v-if="data.drawn.length" label="抽中的人员" :span="columns">
              {{ plainText(data.drawn.map(one => `${one.name}（${one.unit}）`).join('、')) }}
            </el-descriptions-item>
            <el-descriptions-item v-if="data.matters.length" label="事项目录" :span="columns">{{ data.matters.join('、') }}</el-descriptions-item>
            <el-descriptions-item label="检查要求" :span="columns">{{ data.instruction ? plainText(data.instruction) : '无特别要求' }}</el-descriptions-item>
            <el-descriptions-item label="发起">
              {{ plainText(data.initiatedUnit ?? data.initiatedByName) }} · <DateTimeText :value="data.initiatedAt" />
            </el-descriptions-item>
            <el-descriptions-item label="办结期限">
              {{ dueText(data.dueAt ?? data.outerDueAt) ?? '按各环节' }}
            </el-descriptions-item>
            <el-descriptions-item label="检查分类">
              {{ words.CheckClass[data.checkClass].word }}{{ data.jointWith ? `，与${plainText(data.jointWith)}联合检查` : '' }}
            </el-descriptions-item>
            <el-descriptions-item label="政府检查码">{{ plainText(data.officialCode ?? '未登记') }}</el-descriptions-item>
            <el-descriptions-item label="督办">{{ data.urged ? `${data.urged} 次` : '无' }}</el-descriptions-item>
            <el-descriptions-item label="延期">{{ data.extended ? `${data.extended} 次` : '无' }}</el-descriptions-item>
          </el-descriptions>
          <div v-for="form in data.forms" :key="form.at" class="day">
            <b>{{ form.title }}</b> <span class="hint">{{ plainText(form.by) }} <DateTimeText :value="form.at" /></span>
            <p v-for="line in form.lines" :key="line" class="text">{{ plainText(line) }}</p>
          </div>
          <p v-if="data.sameSite.length" class="note same">
            该企业还有待派发的任务，可合并检查：<template v-for="(one, at) in data.sameSite" :key="one.id">{{ at ? '、' : '' }}<RouterLink :to="`/tasks/${one.id}`">
              {{ one.number }}</RouterLink></template>
          </p>
          <div v-if="data.stages.length" class="stages">
            <span v-for="stage in data.stages" :key="stage.from"><b>{{ hoursText(stage.hours) }}</b>“{{ taskStates[stage.state].word }}”用时</span>
          </div>
        </template>
        <template #section-clues>
          <ul class="rows">
            <li v-for="clue in data.clues" :key="clue.id">
              <RouterLink :to="`/clues/${clue.id}`">{{ clue.number }}</RouterLink> <StateTag v-bind="clueStates[clue.state]" /> <span class="hint">
                {{ clue.source }}
              </span> <span>{{ plainText(clue.content) }}</span>
            </li>
          </ul>
        </template>
        <template #section-crew>
          <p v-if="!data.crew.length && data.importedOn" class="hint">未记载。</p>
          <p v-else-if="!data.crew.length" class="hint">尚未派发。派发时仅列出检查当日证件有效、无利害关系的执法人员。</p>
          <el-table v-else :data="data.crew" size="small">
            <TableColumn v-slot="{ row }" :of="data.crew" label="姓名">{{ row.name }}</TableColumn>
            <TableColumn v-slot="{ row }" :of="data.crew" label="执法证号">{{ row.certificate || '未记载' }}</TableColumn>
            <TableColumn v-slot="{ row }" :of="data.crew" label="单位">{{ row.unit || '未记载' }}</TableColumn>
          </el-table>
          <p v-for="one in data.companions" :key="one.personId" class="day text">
            <b>{{ words.Joining[one.joining].word }}</b> {{ plainText(`${one.unit} ${one.name}${one.note ? `：${one.note}` : ''}`) }}
          </p>
          <p v-if="data.devices.length" class="day">所需装备：{{ data.devices.map(one => one.name).join('、') }}</p>
          <p v-if="data.partners" class="day">协同单位和人员：{{ plainText(data.partners) }}</p>
          <p v-if="data.samplers">采样人员：{{ plainText(data.samplers) }}</p>
          <figure v-if="data.hasDoorCode" class="door">
            <img :src="`/api/tasks/${id}/door-code`" alt="入企检查码" width="150" height="150">
            <figcaption>入企时请企业扫码：核对人员和检查事项，检查结束后可评价。</figcaption>
          </figure>
          <PaperLinks :papers="data.papers" :reissued="['DOC02', 'DOC03']" />
          <p v-if="data.visitOn" class="hint day">
            安排在 {{ dayText(data.visitOn) }}<template v-if="data.arrivedAt">，到达 <DateTimeText :value="data.arrivedAt" /></template>
          </p>
        </template>
        <template #section-outing><OutingPanel :task-id="id" :division="data.division" :target="data.target" /></template>
        <template #section-advice><MatterAdvice :matter="id" /></template>
        <template #section-looks>
          <p class="hint">到达现场前，该任务仅对承办人、发起人和负责人显示。通过任务页、列表、地图或导出表格查看该任务的人员，每人每天记录一次。</p>
          <el-table v-if="data.looks?.length" :data="data.looks" size="small">
            <TableColumn v-slot="{ row }" :of="data.looks" label="姓名">{{ plainText(row.name) }}</TableColumn>
            <TableColumn v-slot="{ row }" :of="data.looks" label="岗位">{{ plainText(row.post) }}</TableColumn>
            <TableColumn v-slot="{ row }" :of="data.looks" label="当天第一次"><DateTimeText :value="row.at" /></TableColumn>
          </el-table>
        </template>
        <template #section-result>
          <p v-if="!data.feedbackAt" class="hint">笔录封存后，结果自动反馈到此处。</p>
          <el-descriptions v-else :column="1" border size="small">
            <el-descriptions-item v-if="data.found !== null" label="结果">
              <StateTag :word="data.found ? '查实' : '未发现违法行为'" :tone="data.found ? 'bad' : 'good'" />
            </el-descriptions-item>
            <el-descriptions-item v-else-if="data.state === 'awaitingResults'" label="结果">
              <StateTag word="待监测结果" tone="blue" />
              <RouterLink :to="{ path: '/samples', query: { q: data.inspections.find(one => one.state === 'sealed')?.number } }">查看样品</RouterLink>
            </el-descriptions-item>
            <el-descriptions-item label="情况"><span class="text">{{ plainText(data.findings || '未记载') }}</span></el-descriptions-item>
            <el-descriptions-item v-if="data.outreach" label="普法">{{ plainText(data.outreach) }}，{{ data.outreachPeople }} 人次</el-descriptions-item>
            <el-descriptions-item v-if="data.rating" label="企业评价">
              {{ words.VisitRating[data.rating].word }}{{ data.ratingRemark ? `：${plainText(data.ratingRemark)}` : '' }}
            </el-descriptions-item>
            <el-descriptions-item label="措施"><span class="text">{{ plainText(data.measures || '无') }}</span></el-descriptions-item>
          </el-descriptions>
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
      </DetailPage>
      <TaskActs v-model="currentAct" :task="data" @done="load.reload()" />
    </template>
  </LoadState>
</template>

<style scoped>
.text { white-space: pre-wrap; overflow-wrap: anywhere; }
.rows { list-style: none; margin: var(--gap-2) 0 0; padding: 0; display: flex; flex-direction: column; gap: var(--gap-2); }
.rows li { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-2); }
.note { margin-bottom: var(--gap-3); padding: var(--gap-2) var(--gap-3); background: #fdf6e3; border: 1px solid #ecd9a0; border-radius: var(--radius); }
.same { margin: var(--gap-3) 0 0; } .door { display: flex; align-items: center; gap: var(--gap-3); margin: var(--gap-3) 0; color: var(--ink-2); }
.stages { display: flex; flex-wrap: wrap; gap: 2px; margin-top: var(--gap-3); }
.stages span { flex: 1 1 90px; padding: 6px 10px; background: var(--accent-soft); color: var(--ink-2); font-size: 13px; }
.stages b { display: block; color: var(--ink); font-size: 15px; }
.day { margin-top: var(--gap-2); }
</style>
