<script setup lang="ts">
import { useRoute, useRouter } from 'vue-router'
import { file, get, getAll } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import MeasurementTable from '@/features/monitoring/measurements/MeasurementTable.vue'
import { useSession } from '@/frame/session'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { dayText, plainText, shortText } from '@/ui/format'
import RecordSheets from './RecordSheets.vue'
import { custodyOf, type Sample } from './sample'
import { formOf } from './sampleForms'

const id = String(useRoute().params.id)
const [router, session] = [useRouter(), useSession()]
const linkOf = (one: Schemas['SampleFile']) => `/api/samples/${id}/files/${one.id}`

const { data: work, reload: reloadWork } = useLoad(() => get(`/api/samples/${id}/work`))
useLive(['field-samples', 'clues'], () => void reloadWork())

// The record in the bureau's own laboratory, if that laboratory has the bottle.
const { data: record, reload } = useLoad(async () => {
  if (!session.may('readReports')) return undefined
  const { thing } = await file<Sample>(`/api/samples/${id}`)
  return (await getAll('/api/lab-samples', { q: thing.bottle })).find(one => one.bottleId === id && one.state !== 'void')
})
useLive('lab-samples', () => void reload())

const listFacts = ({ point, factors, seal, holder, details }: Sample) => [
  ['采样点位', point], ['监测项目', factors], ['采样方式', details && `${details.methodName || '未记录'}，${details.count}个样品`],
  ['容器和保存', [details?.container, details?.preservative].filter(Boolean).join('，')], ['流量', details?.flow], ['在场人或者见证人', details?.attended],
  ['封条号', seal], ['当前位置', holder],
] as const

/** The notice that the party has, if the result has changed since. */
const findOutdated = (sample: Sample) => (sample.state === 'reported' ? sample.notices.at(-1) : undefined)
</script>

<template>
  <WorkflowPage :path="`/api/samples/${id}`" topic="field-samples" :title="it => `样品 ${it.bottle}`" :subtitle="it => it.target"
    :state="it => words.FieldSampleState[it.state]" :form="(it, act) => formOf(it, act, work)" :facts="listFacts"
    :looks="{ report: { primary: true }, issueNotice: { primary: true }, tell: { primary: !!work?.notice } }">
    <template #texts="{ thing }">
      <p v-if="thing.reused" class="doubt">
        该瓶号还用于其他样品，请凭封条号区分，并在案卷中说明。<RouterLink :to="{ path: '/samples', query: { q: thing.bottle } }">查看同号样品</RouterLink>
      </p>
      <p v-if="thing.receipt?.seal === 'broken'" class="doubt">实验室接收时封条破损或不符，结果用作证据前请查明原因。</p>
      <p v-if="findOutdated(thing)" class="doubt">
        {{ findOutdated(thing)!.day }} 告知的结果{{ findOutdated(thing)!.paperNumber ? `（${findOutdated(thing)!.paperNumber}）` : '' }}已改变，请重新制作告知书并送达。
      </p>
      <p v-else-if="thing.state === 'reported'" class="doubt">结果尚未告知当事人。不论是否超标都要告知（《生态环境行政处罚办法》第二十九条）。</p>
      <div v-for="one in work?.thresholds" :key="one.working" class="doubt grave" role="alert">
        <b>可能涉嫌犯罪：{{ one.name }}。</b>{{ one.working }}（{{ one.basis }}）。立案后须移送公安机关，或说明不移送的理由。
      </div>
      <template v-if="thing.reports.length">
        <h3 class="subheading">结果</h3>
        <MeasurementTable v-if="thing.verdict" :key="thing.verdict.measurementIds.join()" :ids="thing.verdict.measurementIds" />
        <p v-if="work?.clue" class="onward">
          <el-button v-if="work.clue.mayFile" type="primary" @click="router.push(`/clues/${work.clue.id}/case`)">提出立案</el-button>
          <RouterLink v-if="work.clue.caseId" :to="`/cases/${work.clue.caseId}`">打开案件</RouterLink>
          <RouterLink :to="`/clues/${work.clue.id}`">线索 {{ work.clue.number }}</RouterLink>
        </p>
        <p v-for="(report, at) in thing.reports" :key="at">
          <span class="hint">{{ dayText(report.day) }}</span>
          {{ plainText(`${report.laboratory ?? ''} ${report.number}：${report.result}`) }}{{ at < thing.reports.length - 1 ? '（已更正）' : '' }}
          <span v-if="report.correctedFor" class="hint gap">更正原因：{{ plainText(report.correctedFor) }}</span>
          <a v-for="one in report.files" :key="one.id" :href="linkOf(one)" target="_blank" rel="noopener">{{ plainText(one.name) }}</a>
          <RouterLink v-if="report.paperId" :to="`/papers/${report.paperId}`">检测报告</RouterLink>
        </p>
      </template>
      <h3 v-if="thing.notices.length || work?.notice" class="subheading">告知</h3>
      <p v-for="(notice, at) in thing.notices" :key="at">
        <span class="hint">{{ dayText(notice.day) }}</span> {{ plainText(`${notice.reportNumber} 告知${notice.to}，${notice.how}`) }}
        <RouterLink v-if="notice.paperId" :to="`/papers/${notice.paperId}`" class="gap">{{ notice.paperNumber }}</RouterLink>
        <a v-for="one in notice.files" :key="one.id" :href="linkOf(one)" target="_blank" rel="noopener">{{ plainText(one.name) }}</a>
      </p>
      <p v-if="work?.notice"><RouterLink :to="`/papers/${work.notice.id}`">{{ work.notice.number }}</RouterLink> 已制作。送达后点击“告知当事人”，上传签收页。</p>
    </template>
    <template #default="{ thing }">
      <template v-if="thing.inspectionId">
        <h3 class="subheading">流转</h3>
        <p v-for="(step, at) in custodyOf(thing)" :key="at"><span class="hint">{{ shortText(step.at) }}</span> {{ plainText(step.text) }}</p>
        <h3 class="subheading">来源</h3>
        <p><RouterLink :to="`/inspections/${thing.inspectionId}`">检查笔录 {{ thing.inspectionNumber }}</RouterLink></p>
        <RecordSheets :key="thing.reports.length" :record="thing.inspectionId" />
        <p v-for="other in work?.others" :key="other.id">
          同一次检查的样品 <RouterLink :to="`/samples/${other.id}`">{{ other.bottle }}</RouterLink>
          <StateTag v-bind="words.FieldSampleState[other.state]" class="state" /> {{ plainText(other.verdict?.results.join('；') ?? other.factors) }}
        </p>
      </template>
      <p v-else class="hint">本记录为导入的监测结果，采样于 {{ shortText(thing.takenAt) }}。点击“更正结果”可补录报告和监测机构的证书。</p>
      <template v-if="record">
        <h3 class="subheading">本局实验室的记录</h3>
        <p>
          <RouterLink :to="`/lab-samples/${record.id}`">{{ plainText(record.laboratoryName) }} {{ record.number }}</RouterLink>
          <StateTag v-bind="words.LabSampleState[record.state]" class="state" />
          <span v-if="record.state !== 'issued'" class="hint">报告签发后，结果自动登记到此处。</span>
          <span v-else-if="record.doubts">{{ plainText(record.doubts) }}</span>
        </p>
      </template>
    </template>
  </WorkflowPage>
</template>

<style scoped>
p { margin: var(--gap-1) 0; }
.state { margin: 0 var(--gap-2); }
a[target], .gap { margin-right: var(--gap-2); }
.onward { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-3); margin: var(--gap-3) 0; }
.doubt { margin-top: var(--gap-3); padding: var(--gap-2) var(--gap-3); border-radius: var(--radius); background: #fdf6e3; color: var(--near-text); }
.grave { background: #fdecea; color: var(--overdue-text); }
</style>
