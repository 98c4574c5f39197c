<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import { call, get } from '@/api/client'
import { usePage } from '@/frame/usePage'
import type { FormOptions } from '@/ui/formOptions'
import RequestForm from '@/ui/RequestForm.vue'
import DetailPage from '@/ui/DetailPage.vue'
import LoadState from '@/ui/LoadState.vue'
import type { PageAction } from '@/ui/nextActions'
import { perform } from '@/ui/feedback'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { dayText, plainText, shortText } from '@/ui/format'
import PartyAccount from '../collection/PartyAccount.vue'
import ClockTable from './ClockTable.vue'
import PaperTable from './PaperTable.vue'
import { answerWord } from './answers'
import { caseStates, lapsed, onlyHearingLeft, yuan } from './case'
import { among, tick } from './fits'

/** A case as the party sees it: papers served, what may be answered and until when. */
const tabTitle = ref<string>()
const page = usePage(() => tabTitle.value)
const base = `/api/my/cases/${page.param('id')}` as const
const load = useLoad(() => get(base))
watch(load.data, () => { tabTitle.value = load.data.value?.title })
useLive('cases', () => void load.reload())
const open = ref(false)
const formOptions = shallowRef<FormOptions & { title: string }>()
const waiverField = (right: string) => ({ ...tick, label: `已收到并知悉告知书的内容，自愿放弃${right}的权利` })
const forms: Record<string, () => FormOptions & { title: string }> = {
  state: () => ({
    title: '提交陈述申辩', path: `${base}/statement`, overrides: { fileIds: { label: '证据材料' }, on: null }, next: '办案机关将逐条复核并说明是否采纳；不会因陈述申辩加重处罚。',
  }),
  waive: () => ({
    title: '放弃陈述申辩', path: `${base}/waiver`, overrides: { hearing: tick, confirmed: waiverField('陈述申辩'), fileId: null }, order: ['hearing'],
    next: '放弃后办案机关可不再等待期满即作出决定。',
  }),
  waiveHearing: () => ({
    title: '放弃听证', path: `${base}/waiver`, overrides: { hearing: null, confirmed: waiverField('听证'), fileId: null }, more: () => ({ hearing: true }),
      next: '放弃后不能再申请听证。',
  }),
  withdrawHearing: () => ({
    title: '撤回听证申请', path: `${base}/withdraw-hearing`, overrides: { confirmed: waiverField('听证'), fileIds: null, on: null },
    next: '撤回后听证不再举行，也不能再申请；陈述申辩不受影响。',
  }),
  recuse: () => ({
    title: '申请回避', path: `${base}/request-recusal`, overrides: { name: among(load.data.value?.mayRecuse ?? []), own: null }, next: '由机关负责人决定并书面通知您；决定前不停止调查。',
  }),
  correction: () => ({
    title: '报告改正情况', path: `${base}/report-correction`, overrides: { on: null }, next: '办案机关复查时将核对报告的内容。',
  }),
  agent: () => ({
    title: '委托听证代理人', path: `${base}/name-agent`, next: '可委托一至二人，每次登记一人。',
    overrides: { replaces: { ...among(load.data.value?.defence?.agents.map(one => one.name) ?? []), hint: '更换代理人时选择。' } },
  }),
  confirm: () => ({
    title: '确认送达方式', path: `${base}/confirm-online`, overrides: { agrees: { kind: 'radio', choices: { yes: '同意', no: '不同意' } } },
    more: ({ agrees }) => ({ agrees: agrees === 'yes' }), next: '提交即签订送达地址确认书。',
    about: [
      ['告知事项', '请如实提供确切的送达地址；如地址、收件人或电话变更，请及时重新确认。'],
      ['网上送达', '同意后，本案文书（包括行政处罚决定书）将送达本账号，到达之日即为送达日期，不论是否打开。您可以不同意，也可随时撤回同意。'],
    ],
  }),
  ask: () => ({
    title: '申请听证', path: `${base}/hearing-request`, overrides: { on: null, fileId: null }, next: `办案机关将在听证${load.data.value?.hearingNotice}前通知时间、地点。`,
  }),
}
const acts = computed<PageAction[]>(() => [
  ...(load.data.value?.mayState ? [{ key: 'state', word: load.data.value.defence?.statement ? '补充陈述申辩' : '陈述申辩', primary: true }] : []),
  ...(load.data.value?.mayAskHearing ? [{ key: 'ask', word: '申请听证' }] : []),
  ...(load.data.value?.mayWaive ? [onlyHearingLeft(load.data.value.defence) ? { key: 'waiveHearing', word: '放弃听证' } : { key: 'waive', word: '放弃陈述申辩' }] : []),
  ...(load.data.value?.mayWithdrawHearing ? [{ key: 'withdrawHearing', word: '撤回听证申请' }] : []),
  ...(load.data.value?.mayConfirm ? [{ key: 'confirm', word: '确认送达方式', primary: !load.data.value.confirmed && !progress.value.turns.length }] : []),
  ...(load.data.value?.mayReportCorrection ? [{ key: 'correction', word: '报告改正情况' }] : []),
  ...(load.data.value?.mayNameAgent ? [{ key: 'agent', word: '委托听证代理人' }] : []),
  ...(load.data.value?.mayRecuse.length ? [{ key: 'recuse', word: '申请回避' }] : []),
])
const openClock = computed(() => load.data.value?.clocks.filter(clock => clock.key === 'statement' && !clock.doneOn && !lapsed(clock))[0])
const demand = computed(() => (load.data.value?.debt?.total ? load.data.value.clocks.find(clock => clock.key === 'demand' && !clock.doneOn) : undefined))
/** What the party may or must do. The bureau's own steps are not shown to it. */
const progress = computed(() => {
  const { mayState, debt } = load.data.value ?? {}
  const own = { mine: true, who: '您', path: null }
  const statement = { ...own, step: '陈述申辩', act: 'state', dueAt: openClock.value?.dueOn ?? null, optional: true }
  const payment = { ...own, step: '缴纳罚款', act: 'pay', dueAt: demand.value?.dueOn ?? debt?.dueOn ?? null, optional: false }
  return { passed: [], ahead: [], turns: debt?.total ? [payment] : mayState && openClock.value ? [statement] : [] }
})
const toneOf = (word: string) => Object.values(caseStates).find(state => state.word === word)?.tone ?? 'accent'
async function acknowledge(paper: string, version: number) {
  await perform(() => call('POST', `${base}/papers/${paper}/acknowledge`, { version }), '已确认收到')
  await load.reload()
}
function openForm(key: string) {
  formOptions.value = forms[key]?.()
  open.value = true
}
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data: file }">
      <DetailPage :title="file.title" :subtitle="`${file.agency} · 联系电话 ${file.agencyPhone}`" :state="{ word: file.stateWord, tone: toneOf(file.stateWord) }"
        :due="openClock ? openClock.dueOn ?? null : undefined" :progress="progress.turns.length ? progress : undefined" :acts="acts"
        :sections="[{ key: 'now', title: '情况' }, { key: 'papers', title: '文书', count: file.papers.length }, { key: 'clocks', title: '期限' }]" @act="openForm">
        <template #section-now>
          <p v-for="(said, at) in file.undone" :key="at" class="undone">{{ plainText(said) }}。</p>
          <dl>
            <div><dt>违法事实</dt><dd>{{ plainText(file.facts) }}</dd></div>
            <div v-if="file.confirmed"><dt>送达方式</dt><dd>{{ plainText(file.confirmed) }}</dd></div>
            <div v-if="file.rectification">
              <dt>责令改正</dt>
              <dd>
                {{ plainText(file.rectification.content) }}（{{ dayText(file.rectification.due) }}
                前）；{{ file.rectification.reinspectedOn ? `${dayText(file.rectification.reinspectedOn)} 复查：${file.rectification.finding}` : '待复查' }}
              </dd>
            </div>
            <div v-if="file.notice && !file.decision">
              <dt>拟处罚</dt>
              <dd>
                {{ file.notice.penalty }}（{{ dayText(file.notice.receivedOn) }} 收到告知书{{ file.mayAskHearing ? '，可要求听证' : '' }}）
                <p v-for="part in file.notice.parts" :key="part">{{ part }}</p>
              </dd>
            </div>
            <div v-if="file.defence?.statement || file.defence?.waivedAt">
              <dt>我的意见</dt>
              <dd>
                {{ file.defence.statement ? plainText(file.defence.statement) : file.defence.waiverText }}
                <ul v-if="file.defence.findings.length">
                  <li v-for="one in file.defence.findings" :key="one.argument">
                    {{ answerWord(one) }}：{{ plainText(one.argument) }}（{{ plainText(one.reason) }}）
                  </li>
                </ul>
              </dd>
            </div>
            <div v-if="file.defence?.agents.length"><dt>代理人</dt><dd>{{ plainText(file.defence.agents.map(one => one.name).join('、')) }}</dd></div>
            <div v-if="file.hearing">
              <dt>听证</dt>
              <dd>{{ shortText(file.hearing.at) }} {{ plainText(file.hearing.place) }}，主持人 {{ file.hearing.chairName }}</dd>
            </div>
            <div v-else-if="file.defence?.hearingAskedAt">
              <dt>听证</dt><dd>{{ dayText(file.defence.hearingAskedAt) }}已申请；办案机关将在听证{{ file.hearingNotice }}前通知时间、地点</dd>
            </div>
            <div v-else-if="file.defence?.statement && file.defence.hearingWaived"><dt>听证</dt><dd>已放弃</dd></div>
            <div v-if="file.decision">
              <dt>决定</dt>
              <dd>
                <b>{{ file.decision.number }}</b> {{ file.decision.penalty }}（{{ dayText(file.decision.on) }} 作出）
                <p v-for="part in file.decision.parts" :key="part">{{ part }}</p>
              </dd>
            </div>
            <div v-if="file.debt?.total">
              <dt>缴款</dt>
              <dd>
                {{ file.debt.dueOn ? `${dayText(file.debt.dueOn)} 前缴纳` : '期限待定'
                }}{{ file.debt.expected < file.debt.principal ? `本期罚款 ${yuan(file.debt.expected)}；共` : '；' }}待缴 {{ yuan(file.debt.total) }}
              </dd>
            </div>
            <div v-if="demand"><dt>催告</dt><dd>最迟 {{ demand.dueOn ?? demand.notBefore }} 履行；如逾期，办案机关可申请法院强制执行</dd></div>
            <div v-if="file.court.length"><dt>法院</dt><dd><p v-for="said in file.court" :key="said">{{ plainText(said) }}</p></dd></div>
            <div v-if="file.papers.some(paper => ['DOC30', 'DOC34', 'DOC35'].includes(paper.code))">
              <dt>措施</dt><dd><RouterLink :to="`/my-cases/${file.id}/measures`">查封扣押和限产停产：申请解除、备案整改情况</RouterLink></dd>
            </div>
          </dl>
          <PartyAccount :id="file.id" :version="file.version" @done="load.reload()" />
        </template>
        <template #section-papers>
          <PaperTable v-slot="{ paper }" :papers="file.papers" :base="`${base}/papers`" :page="`/my-cases/${file.id}/papers`" :seals="file.stamped">
            <el-button v-if="file.toAcknowledge.includes(paper.id)" size="small" type="primary" @click="acknowledge(paper.id, file.version)">确认收到</el-button>
          </PaperTable>
        </template>
        <template #section-clocks><ClockTable :clocks="file.clocks" /></template>
      </DetailPage>
      <RequestForm v-if="formOptions" v-model:open="open" v-bind="formOptions" :extra-body="{ version: file.version }" tells @done="load.reload()"
        @stale="load.reload()" />
    </template>
  </LoadState>
</template>

<style scoped>
.undone { margin-bottom: var(--gap-2); padding: var(--gap-2) var(--gap-3); border-left: 3px solid var(--overdue); background: #fbeeec; font-weight: 600; }
dl { margin: 0; } dl > div { display: grid; grid-template-columns: 92px 1fr; gap: var(--gap-3); padding: var(--gap-2) 0; border-bottom: 1px solid var(--line); }
dt { color: var(--ink-2); } dd { margin: 0; overflow-wrap: anywhere; } ul { padding-left: 18px; }
</style>
