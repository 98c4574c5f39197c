<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRouter } from 'vue-router'
import { download, get } from '@/api/client'
import CallClips from '@/features/matters/calls/CallClips.vue'
import MeasurementTable from '@/features/monitoring/measurements/MeasurementTable.vue'
import { partyKinds } from '@/field/found/party'
import RecordingPanel from '@/features/matters/recordings/RecordingPanel.vue'
import { downloadBundle } from '@/features/platform/evidence/download'
import { useSession } from '@/frame/session'
import { asked } from '@/ui/answers'
import { saidText } from '@/ui/findings'
import DateTimeText from '@/ui/DateTimeText.vue'
import DetailPage from '@/ui/DetailPage.vue'
import FactList from '@/ui/FactList.vue'
import RequestForm from '@/ui/RequestForm.vue'
import { actionButtons } from '@/ui/nextActions'
import { perform } from '@/ui/feedback'
import StateTag from '@/ui/StateTag.vue'
import TableColumn from '@/ui/TableColumn.vue'
import ReturnedNotes from '@/ui/ReturnedNotes.vue'
import { historyOf } from '@/ui/history'
import { useLoad } from '@/ui/useLoad'
import { plainText, shortText, stretchText } from '@/ui/format'
import FromPhones from '../notebooks/FromPhones.vue'
import RecordSheets from '../samples/RecordSheets.vue'
import SealedSamples from '../samples/SealedSamples.vue'
import PhotoOrFilm from './PhotoOrFilm.vue'
import { contentOf, recordStates, roleWords, type RecordFileView } from './record'
import UnfitInRecords from './UnfitInRecords.vue'
import { rightsText, withdrawalText } from './toldText'

/** The record as a paper, for reading, printing and proof. It can be corrected only by a separate amendment. */
const props = defineProps<{ file: RecordFileView }>()
const emit = defineEmits<{ changed: [] }>()
const isAmendOpen = ref(false)
const c = computed(() => contentOf(props.file))
const isBody = computed(() => c.value.partyForm !== 'naturalPerson')
const answers = computed(() => props.file.checklist ? asked(props.file.checklist, c.value.answers).filter(one => one.answer?.answer) : [])
const router = useRouter()
const session = useSession()
/** The clue behind the inspection. A record that found a violation links to the clue's case. */
const clue = useLoad(async () => (props.file.state === 'sealed' && props.file.clueId ? get(`/api/clues/${props.file.clueId}`) : undefined))
/** Once the task waits for nobody, a violation that was found waits in its clue. */
const progress = computed(() => (props.file.progress.turns.length || !c.value.found || !clue.data.value
  ? props.file.progress
  : { ...props.file.progress, turns: clue.data.value.progress.turns.map(turn => ({ ...turn, path: turn.mine ? `/clues/${props.file.clueId}` : null })) }))
const acts = computed(() => [
  ...actionButtons(clue.data.value?.next.filter(next => next.act === 'openCase' && !next.blocked && c.value.found), { openCase: { primary: true } }),
  ...(c.value.found && clue.data.value?.next.some(next => next.act === 'openCase' && !next.blocked) ? [{ key: 'spot', word: '当场处罚' }] : []),
  ...(clue.data.value?.caseId ? [{ key: 'case', word: '打开案件', primary: true }] : []),
  ...actionButtons(props.file.next.filter(next => next.act === 'amend')),
  ...(props.file.state === 'sealed' ? [{ key: 'docx', word: '下载文书' }, { key: 'pdf', word: '下载 PDF' }] : []),
  ...(props.file.state === 'sealed' && session.may('readEvidence') ? [{ key: 'bundle', word: '下载证据包' }] : []),
])
const factSections = computed(() => ([
  ['建设和生产情况', 'production'], ['环保手续', 'permits'], ['产污和治污设施运行', 'treatment'], ['违法情况', 'violation'],
  ['现场措施', 'measures'], ['采样及拍摄情况', 'sampling'], ['其他', 'other'],
] as const).filter(([, part]) => c.value[part]))

function runAction(key: string) {
  if (key === 'openCase') void router.push(`/clues/${props.file.clueId}/case`)
  else if (key === 'spot') void router.push(`/clues/${props.file.clueId}/spot-penalty`)
  else if (key === 'case') void router.push(`/cases/${clue.data.value!.caseId}`)
  else if (key === 'docx') void perform(() => download(`/api/inspections/${props.file.id}/docx`))
  else if (key === 'pdf') void perform(() => download(`/api/inspections/${props.file.id}/pdf`))
  else if (key === 'bundle') void perform(() => downloadBundle('inspection', props.file.id))
  else isAmendOpen.value = true
}
</script>

<template>
  <DetailPage :title="`现场检查（勘察）笔录 ${file.number}`" :subtitle="`${file.target} · ${file.divisionName}`" :state="recordStates[file.state]" :acts="acts"
    :progress="progress" :time-line="historyOf(file.steps)" @act="runAction"
    :sections="[
      { key: 'head', title: '检查与告知' },
      ...file.onPhone ? [{ key: 'phones', title: '手机端上传' }] : [],
      { key: 'facts', title: '现场情况' },
      { key: 'checklist', title: '检查清单', count: answers.length },
      { key: 'photos', title: '拍摄与测量', count: file.photos.length },
      { key: 'recordings', title: '音像记录' },
      { key: 'interviews', title: '询问', count: c.interviews.length },
      { key: 'signatures', title: '签名与封存' },
      { key: 'amendments', title: '补正', count: file.amendments.length },
      ...file.byPhone && !file.onPhone ? [{ key: 'phones', title: '手机端上传' }] : []
    ]">
    <template #head>
      <StateTag v-if="c.found !== null" :word="c.found ? '发现违法行为' : '未发现违法行为'" :tone="c.found ? 'bad' : 'good'" />
      <StateTag v-else-if="c.awaitsResults" word="以监测结果为准" tone="blue" />
    </template>
    <template #section-head>
      <ReturnedNotes :matter="file.id" entered />
      <UnfitInRecords v-if="c.measurements.length" :ids="[file.id]" />
      <p v-if="file.state === 'draft'" class="hint said">笔录正在{{ file.onPhone ? '手机上' : '' }}制作，由{{ file.crew.map(one => one.name).join('、') }}填写。</p>
      <p v-if="file.discardReason" class="hint said">作废理由：{{ plainText(file.discardReason) }}</p>
      <FactList :facts="[
        ['检查时间', file.endedAt ? stretchText(file.startedAt, file.endedAt) : `${shortText(file.startedAt)} 起，尚未结束`], ['地点', c.place],
        ['检查人及证号', file.crew.map(one => `${one.name}（${one.certificate}）`).join('、')], ['被检查人', c.partyName],
        ['信用代码', isBody && (c.creditCode || '无')],
        [partyKinds[c.partyForm ?? 'legalPerson'].representative, isBody && (c.legalRepresentative || '未填写')],
        ['现场负责人', `${c.siteContact}${c.siteContactDuty ? `（${c.siteContactDuty}）` : ''}`],
        ['出示证件', c.certificateShownAt ? shortText(c.certificateShownAt) : '未记录'],
        ['告知权利义务', rightsText(c)],
        ['回避', withdrawalText(c)], ['任务', file.taskNumber, `/tasks/${file.taskId}`],
      ]" />
    </template>
    <template #section-facts>
      <div v-for="[title, part] in factSections" :key="title" class="said">
        <h3>{{ title }}</h3><p>{{ plainText(c[part]) }}</p>
        <p v-if="c.drafted?.[part]" class="hint">改写前根据答题生成的内容：{{ plainText(c.drafted[part]) }}</p>
      </div>
      <SealedSamples v-if="c.samples?.length" :record="file" :samples="c.samples" />
      <p v-if="c.putRight?.length" class="said">当场改正 {{ c.putRight.length }} 项：{{ plainText(c.putRight.map(one => one.what).join('；')) }}</p>
      <p class="blank">（以下空白）</p>
      <RecordSheets v-if="file.state === 'sealed'" :record="file.id" />
      <MeasurementTable v-if="file.state === 'sealed' && (c.measurements?.length || c.samples?.length)" :inspection-id="file.id" />
    </template>
    <template #section-checklist>
      <p v-if="!file.checklist" class="hint">该行业暂无检查清单。</p>
      <template v-else>
        <p class="hint">{{ file.checklist.title }} 第 {{ file.checklist.version }} 版（校验值 {{ file.checklistSha256?.slice(0, 16) }}…）</p>
        <el-table :data="answers" size="small">
          <TableColumn v-slot="{ row }" :of="answers" label="检查项" min-width="260">{{ row.question.question }}</TableColumn>
          <TableColumn v-slot="{ row }" :of="answers" label="结果" width="180">{{ plainText(saidText(row)) }}</TableColumn>
          <TableColumn v-slot="{ row }" :of="answers" label="所见" min-width="160">{{ plainText(row.answer?.note || '无') }}</TableColumn>
        </el-table>
      </template>
    </template>
    <template #section-photos>
      <p v-if="!file.photos.length" class="hint">暂无照片。</p>
      <ul class="photos">
        <li v-for="photo in file.photos" :key="photo.id">
          <PhotoOrFilm :photo="photo" />
          <StateTag v-if="c.putRight?.some(one => one.before === photo.sha256)" word="改正前" tone="bad" />
          <StateTag v-if="c.putRight?.some(one => one.after === photo.sha256)" word="改正后" tone="good" />
          <p><b>{{ plainText(photo.subject) }}</b>：{{ plainText(photo.proves) }}</p>
          <p class="hint"><DateTimeText :value="photo.takenAt" /> · {{ plainText(photo.takenByName) }} · {{ plainText(photo.place) }}</p>
        </li>
      </ul>
      <el-table v-if="c.measurements.length" :data="c.measurements" size="small">
        <TableColumn v-slot="{ row }" :of="c.measurements" label="点位">{{ row.point }}</TableColumn>
        <TableColumn v-slot="{ row }" :of="c.measurements" label="项目">{{ row.item }}</TableColumn>
        <TableColumn v-slot="{ row }" :of="c.measurements" label="数值" align="right">{{ row.value }}</TableColumn>
        <TableColumn v-slot="{ row }" :of="c.measurements" label="单位">{{ row.unit }}</TableColumn>
        <TableColumn v-slot="{ row }" :of="c.measurements" label="仪器或方法">{{ row.method }}</TableColumn>
      </el-table>
    </template>
    <template #section-recordings><RecordingPanel :record="file.id" /><CallClips :task-id="file.taskId" /></template>
    <template #section-interviews>
      <p v-if="!c.interviews.length" class="hint">暂无询问。</p>
      <div v-for="(talk, at) in c.interviews" :key="at" class="said">
        <h3>{{ plainText(talk.person) }}（{{ plainText(talk.duty) }}）</h3>
        <p v-for="(row, index) in talk.rows" :key="index">问：{{ plainText(row.asked) }}<br>答：{{ plainText(row.answered) }}</p>
      </div>
    </template>
    <template #section-phones><FromPhones :task-id="file.taskId" /></template>
    <template #section-signatures>
      <p v-if="!file.signatures.length" class="hint">尚未签名。</p>
      <ul class="signatures">
        <li v-for="one in file.signatures" :key="one.role + one.name">
          <span>{{ roleWords[one.role] }} {{ plainText(one.name) }}</span>
          <template v-if="one.refused">拒绝签名：{{ plainText(one.reason ?? '') }}；见证：{{ plainText(one.witness ?? '') }}</template>
          <template v-else-if="!one.fileId">已在本人手机上扫码签名</template>
          <img v-else :src="`/api/files/${one.fileId}`" :alt="`${one.name}的签名`">
          <DateTimeText :value="one.at" />
        </li>
      </ul>
      <p v-if="file.sha256" class="hint digest">
        封存于 <DateTimeText :value="file.sealedAt" />，笔录校验值（SHA-256）<span class="code">{{ file.sha256 }}</span>，已进入存证日志。
      </p>
    </template>
    <template #section-amendments>
      <p v-if="!file.amendments.length" class="hint">暂无补正。封存后的更正在此另行记录，原笔录不变。</p>
      <div v-for="one in file.amendments" :key="one.ordinal" class="said">
        <h3>第 {{ one.ordinal }} 次补正 · {{ plainText(one.byName) }} · <DateTimeText :value="one.at" /></h3>
        <p>{{ plainText(one.text) }}</p>
        <p class="hint">
          理由：{{ plainText(one.reason) }} · 校验值
          {{ one.sha256.slice(0, 16) }}…<template v-if="one.paperId"> · <RouterLink :to="`/papers/${one.paperId}`">补正书</RouterLink></template>
        </p>
      </div>
    </template>
  </DetailPage>
  <RequestForm v-model:open="isAmendOpen" :path="`/api/inspections/${file.id}/amendments`" :title="`补正笔录 ${file.number}`" verb="补正"
    next="原笔录不变；制作补正书，写明被补正的笔录，另行存证。" @done="emit('changed')" />
</template>

<style scoped>
.said { margin-bottom: var(--gap-3); } .said p { white-space: pre-wrap; overflow-wrap: anywhere; }
.blank { text-align: center; color: var(--ink-2); }
.photos {
  display: grid; grid-template-columns: repeat(auto-fill, minmax(200px, 1fr)); gap: var(--gap-3);
  margin: 0 0 var(--gap-3); padding: 0; list-style: none;
}
.signatures { display: flex; flex-direction: column; gap: var(--gap-2); margin: 0; padding: 0; list-style: none; }
.signatures li { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-3); }
.signatures img { height: 56px; border: 1px solid var(--line); background: #fff; }
.digest { margin-top: var(--gap-3); overflow-wrap: anywhere; }
</style>
