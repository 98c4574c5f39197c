<script setup lang="ts">
import { useRoute } from 'vue-router'
import { file, get } from '@/api/client'
import type { RowOf, Schemas } from '@/api/served'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { dateText, isoText, minuteText, plainText, today } from '@/ui/format'
import { custodyOf } from './sample'

const id = String(useRoute().params.id)
const session = useSession()
const linkOf = (one: Schemas['SampleFile']) => `/api/samples/${id}/files/${one.id}`

// The record in the bureau's own laboratory, if that laboratory has the bottle.
const { data: record, reload } = useLoad(async () => {
  if (!session.may('readReports')) return undefined
  const { thing } = await file<RowOf<'/api/samples'>>(`/api/samples/${id}`)
  return (await get('/api/lab-samples', { q: thing.bottle, size: 200 })).items.find(one => one.bottleId === id && one.state !== 'void')
})
useLive('lab-samples', () => void reload())
const signedReport = () => (record.value?.state === 'issued' ? record.value.reports.at(-1) : undefined)

function prefillAction(act: string) {
  const [lab, report] = [record.value, signedReport()]
  if (lab && act === 'receive') return { laboratory: lab.laboratoryName, by: lab.receivedBy, at: lab.receivedAt }
  if (lab && report && (act === 'report' || act === 'correct')) return { number: report.number, day: dateText(report.signature.at), result: lab.results }
  return act === 'receive' || act === 'handOver' ? { at: isoText() } : { day: today() }
}
</script>

<template>
  <WorkflowPage :path="`/api/samples/${id}`" topic="field-samples" :title="it => `样品 ${it.bottle}`" :subtitle="it => it.target"
    :state="it => words.FieldSampleState[it.state]" :given="(_, act) => prefillAction(act)"
    :looks="{ receive: { primary: true }, report: { primary: true }, tell: { primary: true } }"
    :facts="it => [['采样点位', it.point], ['监测项目', it.factors], ['封条号', it.seal], ['当前位置', it.holder]]">
    <template #default="{ thing }">
      <p v-if="thing.reused" class="doubt">
        这个瓶号还用于其他样品，请凭封条号区分，并在案卷中说明。<RouterLink :to="{ path: '/samples', query: { q: thing.bottle } }">查看同号样品</RouterLink>
      </p>
      <p v-if="thing.receipt?.seal === 'broken'" class="doubt">实验室接收时封条破损或不符，结果用作证据前请查明原因。</p>
      <p v-if="thing.state === 'reported'" class="doubt">结果尚未告知当事人。不论是否超标都要告知（《生态环境行政处罚办法》第二十九条）。</p>
      <p v-if="signedReport() && thing.reports.at(-1)?.number !== signedReport()?.number" class="doubt">实验室签发了{{ signedReport()?.number }}，这里尚未登记。</p>
      <h3>流转</h3>
      <p v-for="(step, at) in custodyOf(thing)" :key="at"><span class="hint">{{ minuteText(step.at) }}</span> {{ plainText(step.text) }}</p>
      <h3 v-if="thing.reports.length">结果</h3>
      <p v-for="(report, at) in thing.reports" :key="at">
        <span class="hint">{{ report.day }}</span> {{ plainText(`${report.number}：${report.result}`) }}{{ at < thing.reports.length - 1 ? '（已更正）' : '' }}
        <a v-for="one in report.files" :key="one.id" :href="linkOf(one)" target="_blank" rel="noopener">{{ plainText(one.name) }}</a>
      </p>
      <h3 v-if="thing.notices.length">告知</h3>
      <p v-for="(notice, at) in thing.notices" :key="at">
        <span class="hint">{{ notice.day }}</span> {{ plainText(`${notice.reportNumber} 告知${notice.to}，${notice.how}`) }}
        <a v-for="one in notice.files" :key="one.id" :href="linkOf(one)" target="_blank" rel="noopener">{{ plainText(one.name) }}</a>
      </p>
      <h3>来源</h3>
      <p><RouterLink :to="`/inspections/${thing.inspectionId}`">检查笔录 {{ thing.inspectionNumber }}</RouterLink></p>
      <template v-if="record">
        <h3>本局实验室的记录</h3>
        <p>
          <RouterLink :to="`/lab-samples/${record.id}`">{{ plainText(record.laboratoryName) }} {{ record.number }}</RouterLink>
          <StateTag v-bind="words.LabSampleState[record.state]" class="state" />
        </p>
        <p v-if="signedReport()">{{ plainText(`${signedReport()?.number}：${record.results}`) }}{{ record.doubts && `（${record.doubts}）` }}</p>
      </template>
    </template>
  </WorkflowPage>
</template>

<style scoped>
h3 { margin: var(--gap-4) 0 var(--gap-2); font-size: 14px; }
p { margin: var(--gap-1) 0; }
.state { margin-left: var(--gap-2); }
a[target] { margin-right: var(--gap-2); }
.doubt { margin-top: var(--gap-3); padding: var(--gap-2) var(--gap-3); border-radius: var(--radius); background: #fdf6e3; color: var(--near-text); }
</style>
