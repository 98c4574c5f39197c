<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRouter } from 'vue-router'
import { call, get, getAll } from '@/api/client'
import { colours, figure, trusts } from '@/features/monitoring/verdicts/verdict'
import CurveBeside from '@/features/monitoring/readings/CurveBeside.vue'
import OutletVideo from '@/features/registry/cameras/OutletVideo.vue'
import { useSession } from '@/frame/session'
import { usePage } from '@/frame/usePage'
import FileLinks from '@/ui/FileLinks.vue'
import DetailPage from '@/ui/DetailPage.vue'
import FactList from '@/ui/FactList.vue'
import LoadState from '@/ui/LoadState.vue'
import { actionButtons } from '@/ui/nextActions'
import StateTag from '@/ui/StateTag.vue'
import { historyOf } from '@/ui/history'
import { useLive, useLiveFor } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { dueText, plainText, shortText, stretchText, toMillis, unitText } from '@/ui/format'
import OrderActs from './OrderActs.vue'
import OrderAnswers from './OrderAnswers.vue'
import { isWaiting, orderStates } from './order'
import { sentenceText } from '../verdicts/sentence'

const router = useRouter()
const page = usePage(() => load.data.value?.number)
const id = page.param('id')
const load = useLoad(() => get(`/api/orders/${id}`))
useLiveFor(load, 'orders', () => void load.reload())
// Opening the order for the first time counts as receipt; later calls change nothing.
watch(() => load.data.value?.id, now => { if (now) void call('POST', `/api/orders/${id}/receive`).catch(() => undefined) })

const session = useSession()
/** The clue created from an upheld order, where the work continues. */
const clue = useLoad(async () => {
  const order = load.data.value
  return order && ['upheld', 'closed'].includes(order.state) && session.may('readClues')
    ? (await get('/api/clues', { q: order.number, size: 1 })).items[0]
    : undefined
}, false)
watch(() => load.data.value?.state, () => void clue.reload())

/** Submissions filled in for the enterprise that are not signed yet. */
const unsignedAnswers = useLoad(async () => session.may('answerOrders')
  ? (await getAll('/api/submissions', { state: 'waiting' })).filter(one => one.aboutId === id)
  : [])
useLive('submissions', () => void unsignedAnswers.reload())

const currentAct = ref('')
const acts = computed(() => actionButtons(load.data.value?.next, { answer: { primary: true }, accept: { primary: true }, uphold: { danger: true } })
  .filter(one => one.key !== 'uphold' || load.data.value?.ofVerdicts))
/** The section 判定 would hold nothing but the sentence that stands above it. */
const repeatsSummary = computed(() => {
  const order = load.data.value
  return order && !order.ofVerdicts && !order.importedFileIds.length && order.occurrences.every(one => one.sentence === order.summary && !one.withdrawn)
})
/** How far the limit's source has been checked is the bureau's own matter. */
const trustNote = computed(() => {
  const order = load.data.value
  return order?.factor && order.trust !== 'text' && !session.post?.enterpriseId ? `（${trusts[order.trust].word}）` : ''
})
const recipientWords: Record<string, string> = { enterprise: '企业', county: '县（区）', city: '市', province: '省', ministry: '部' }

function runAction(key: string) {
  if (key === 'answer') void router.push(`/orders/${id}/answer`)
  else currentAct.value = key
}
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <DetailPage :title="data.title" :subtitle="`${data.number} · ${data.enterpriseName} · ${data.divisionName}`" :state="orderStates[data.state]"
        :due="isWaiting(data.state) ? data.dueAt : data.state === 'answered' ? data.checkDueAt ?? undefined : undefined" :progress="data.progress"
        :provisional="data.state === 'answered' && data.dueProvisional" :acts="acts" @act="runAction"
        :time-line="historyOf(data.steps.map(step => (step.reason === data.summary ? { ...step, reason: null } : step)))"
        :sections="[
          { key: 'facts', title: '督办事项' },
          ...repeatsSummary ? [] : [{ key: 'events', title: '判定', count: data.occurrences.length }],
          { key: 'answers', title: '企业反馈', count: unsignedAnswers.data.value?.length ? undefined : data.answers.length },
          { key: 'delivery', title: '送达' }
        ]">
        <template v-if="clue.data.value" #acts>
          <el-button type="primary" @click="router.push(`/clues/${clue.data.value.id}`)">下一步：线索 {{ clue.data.value.number }}</el-button>
        </template>
        <template #head>
          <StateTag v-bind="colours[data.colour]!" />
          <StateTag v-if="data.goesOn && (isWaiting(data.state) || data.state === 'answered' || data.state === 'reminded')" word="持续中" tone="bad" />
        </template>
        <template #section-facts>
          <p class="summary">{{ sentenceText(data.summary) }}</p>
          <CurveBeside v-if="data.factor" :outlet="data.outletId" :factor="data.factor" :from="toMillis(data.fromAt)" :until="toMillis(data.toAt)" />
          <FactList :facts="[
            ['企业', data.enterpriseName, `/sources/${data.enterpriseId}`], ['排放口', data.outletName, `/outlets/${data.outletId}/verdicts`],
            ['类别', `${data.className} · ${data.triggerName}`], ['时段', stretchText(data.fromAt, data.toAt)],
            ['最高数值', typeof data.value === 'number' && `${figure(data.value)} ${unitText(data.unit)}`],
            ['超标倍数', data.ofVerdicts && (typeof data.multiple === 'number' ? figure(data.multiple) : '不适用')],
            ['限值依据', data.limitName && data.limitName + trustNote], ['近30日日均值超标', data.factor && `${data.daysExceededIn30} 天`],
            ['督办层级', `${data.levelName || '企业'}${data.urged ? `，已催办 ${data.urged} 次` : ''}`], ['下发', shortText(data.issuedAt)],
            ['反馈期限', data.class === 'warning' ? '事前预警，无需反馈' : dueText(data.dueAt)],
            ['核查期限', data.checkDueAt && `${dueText(data.checkDueAt)}${data.dueProvisional ? '（暂定）' : ''}`], ['办理结果', data.closeNote],
          ]" />
          <OutletVideo :outlet="data.outletId" :from="data.fromAt" :until="data.toAt" />
        </template>
        <template #section-events>
          <p v-if="data.importedFileIds.length">数据来自导入的文件，原件已存证：<FileLinks :ids="data.importedFileIds" /></p>
          <ul class="rows">
            <li v-for="one in data.occurrences" :key="one.verdictId" :class="{ gone: one.withdrawn }">
              <RouterLink v-if="data.ofVerdicts" :to="`/verdicts/${one.verdictId}`">{{ sentenceText(one.sentence) }}</RouterLink>
              <span v-else>{{ sentenceText(one.sentence) }}</span>
              <p v-if="one.withdrawn" class="hint">重新判定后不再成立：{{ plainText(one.withdrawn) }}</p>
            </li>
          </ul>
        </template>
        <template #section-answers>
          <p v-for="one in unsignedAnswers.data.value" :key="one.id">
            <RouterLink :to="`/submissions/${one.id}`">{{ plainText(one.filledBy) }}已填写，待企业负责人签署；签署后方视为反馈 ›</RouterLink>
          </p>
          <OrderAnswers :answers="data.answers" :waiting="isWaiting(data.state)" :due-at="data.dueAt" />
        </template>
        <template #section-delivery>
          <table class="delivery">
            <thead><tr><th scope="col">对象</th><th scope="col">单位</th><th scope="col">发出</th><th scope="col">签收</th></tr></thead>
            <tbody>
              <tr v-for="one in data.deliveries" :key="one.to">
                <td>{{ recipientWords[one.to] ?? '单位' }}</td>
                <td>{{ plainText(one.name) }}</td>
                <td v-if="one.inSystem">{{ shortText(one.at) }}</td>
                <td v-else>未发出：{{ one.to === 'enterprise' ? '企业负责人无账号，请电话通知' : '该单位无人使用本系统，需要时请另行报告' }}</td>
                <td>{{ one.receivedAt ? `${shortText(one.receivedAt)} ${one.receivedBy}` : one.inSystem ? '未签收' : '不适用' }}</td>
              </tr>
            </tbody>
          </table>
        </template>
      </DetailPage>
      <OrderActs v-model="currentAct" :order="data" @done="load.reload()" />
    </template>
  </LoadState>
</template>

<style scoped>
.summary { font-size: 15px; margin-bottom: var(--gap-3); overflow-wrap: anywhere; }
.rows { list-style: none; margin: 0; padding: 0; display: flex; flex-direction: column; gap: var(--gap-2); }
.rows li { padding-bottom: var(--gap-2); border-bottom: 1px solid var(--line); }
.gone > a, .gone > span { text-decoration: line-through; color: var(--ink-3); }
.delivery { width: 100%; border-collapse: collapse; }
.delivery th, .delivery td { padding: 6px 8px; border-bottom: 1px solid var(--line); text-align: left; font-variant-numeric: tabular-nums; }
.delivery th { color: var(--ink-2); font-weight: 600; }
</style>
