<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { call, callWith, download, get } from '@/api/client'
import { asProblem, type Problem } from '@/api/problem'
import type { Schemas } from '@/api/served'
import PasswordSlips from '@/features/platform/accounts/PasswordSlips.vue'
import PageTitle from '@/frame/PageTitle.vue'
import CodeLink from '@/ui/CodeLink.vue'
import { perform } from '@/ui/feedback'
import { useLive } from '@/ui/useLive'
import { plainText, shortText } from '@/ui/format'
import { carriedOver, type Answer, type Batch, type Doubt } from './batch'
import ImportCheck from './ImportCheck.vue'
import ImportFiles from './ImportFiles.vue'
import ImportMapping from './ImportMapping.vue'
import ImportShapes from './ImportShapes.vue'
import RecentImports from './RecentImports.vue'
import { fieldsOf, notesOf, placeFields, type Reading, type SheetView } from './sheet'
import WatchedFolder from './WatchedFolder.vue'

const props = defineProps<{
  /** Key of the import kind that the page opens with, unless the URL names another. */
  opens?: string
  /** A table supplied by another page. It is checked immediately, and no other file is requested. */
  brought?: File
  /** Only the kinds of this group are offered. */
  only?: string
  /** Only the kind named by `opens` is offered. */
  alone?: boolean
}>()
const [route, router] = [useRoute(), useRouter()]
const kinds = shallowRef<Schemas['ImportEndpointsKindView'][]>([])
const kind = ref('')
const setKinds = (found: readonly Schemas['ImportEndpointsKindView'][]) => {
  kinds.value = found.filter(one => props.alone ? one.key === props.opens : !props.only || one.group === props.only)
}
void get('/api/imports').then(found => {
  setKinds(found)
  kind.value = kinds.value.find(one => one.key === (route.query.kind ?? props.opens))?.key ?? kinds.value[0]?.key ?? ''
  chooseFiles(props.brought ? [props.brought] : [])
})
const measurements = computed(() => kinds.value.find(one => one.key === kind.value)?.measurements)
const groups = computed(() => [...new Set(kinds.value.map(one => one.group).filter(group => group && group !== props.only))])
watch(() => route.query.kind, (asked) => {
  if (busy.value || !kinds.value.some(one => one.key === asked)) return
  kind.value = String(asked)
  clearBatch()
})
const hints: Record<string, string> = {
  enterprises: '本单位现有的名单可直接上传，行业可填写常用名称。',
  outlets: '请依次导入企业、排放口、设备和限值。',
  series: '监控平台导出的小时值、日值表可直接上传，无需改为模板。',
  results: '监测站的结果表可直接上传：每个项目一行或一列、多次采样并排均可识别。',
  limits: '排污许可证的限值表可直接上传，小时、日均和承诺的限值分别保存。',
  listings: '重点单位名录和正面清单均在此导入；正面清单由执法机构负责人导入。',
  'old-decisions': '请先导入企业名单；此处仅导入已办结的事项。',
  'open-cases': '已立案、尚未结案的案件；请先导入企业和人员名单。',
  people: '一次最多 200 人；导入后打印密码条，密码仅显示一次。',
  receipts: '平台返回的回执可直接上传，再选定对应的报表。被退回的行返回承办人的待办。',
  ledgers: '每个排放口每天一行；更正已填报日期的数据时须填写理由。',
}
const batch = shallowRef<Batch>()
const problem = shallowRef<Problem>()
const slips = shallowRef<Schemas['PasswordSlip'][]>([])
const busy = ref(false)
// Whether a list that was exported, edited and uploaded again changes the registered data. The changes are shown before the import.
const allowsChanges = ref(true)
const [input, folderInput] = [ref<HTMLInputElement>(), ref<HTMLInputElement>()]
// While there are doubts to settle or rows to import, the batch takes up the whole page.
const isBatchOpen = computed(() => multiBatch.value
  ?? (batch.value && (batch.value.working || !batch.value.taken || batch.value.good + batch.value.counts.waiting > 0)))

const pastImports = shallowRef<Schemas['ImportEndpointsPast'][]>([])
const openBatches = shallowRef<Schemas['ImportEndpointsUnfinished'][]>([])
const unfinished = computed(() => openBatches.value.find(one => one.kind === kind.value))
const loadHistory = async () => { [pastImports.value,
  openBatches.value] = await Promise.all([get('/api/imports/batches'), get('/api/imports/batches/unfinished')]) }
void loadHistory()

// The files are kept, so that they can be uploaded again with another mapping.
const sentFiles = shallowRef<readonly File[]>([])
const columns = shallowRef<SheetView>()
const reading = shallowRef<Reading>()
const notes = computed(() => batch.value && columns.value && measurements.value && !batch.value.taken ? notesOf(batch.value, columns.value) : undefined)
// Several files of measurements form a batch of their own. One of them can be opened separately in the meantime.
const multiBatch = shallowRef<{ files: readonly File[], id?: string, again: boolean }>()
const openMany = (id: string) => { multiBatch.value = { files: [], id, again: false } }
watch(() => route.query.batch, (id) => { if (typeof id === 'string') openMany(id) }, { immediate: true })

// Settled doubts still apply when the same file, or the downloaded rejected rows, are uploaded again.
let settledDoubts: readonly Doubt[] = []
let gotRefusedRows = false

function onFilesPicked(event: Event) {
  const picker = event.target as HTMLInputElement
  const files = [...picker.files ?? []].filter(file => !/^(\.|~\$|Thumbs\.db$|desktop\.ini$)/.test(file.name))
  picker.value = ''
  if (!measurements.value || (files.length < 2 && !files[0]?.name.toLowerCase().endsWith('.zip'))) return chooseFiles(files)
  clearBatch()
  multiBatch.value = { files, again: false }
}

function chooseFiles(files: readonly File[]) {
  if (!files.length) return
  if (!gotRefusedRows) settledDoubts = []
  gotRefusedRows = false
  sentFiles.value = files
  batch.value = undefined
  void readHeadings()
}

/** Reads the headings. A table whose mapping needs no confirmation is checked immediately, and so are measurements, whose mapping stays on the page. */
async function readHeadings(where?: { head?: number, sheet?: string }) {
  const response = await send(body => call('POST', `/api/imports/${kind.value}/columns`, body), placeFields(where))
  if (!response) return
  // The URL may give a value for all rows, which only the column mapping step applies.
  const preset = response.columns.some(one => one.title in route.query)
  const lacksRequired = response.columns.some(one => one.required && !one.asked && !(one.title in response.facts)
    && response.headings.every(each => each.column !== one.title))
  reading.value = batch.value = undefined
  asked = placeFields(where)
  if (!preset && (measurements.value ? !lacksRequired : response.fits && !where)) await checkRows()
  columns.value = response
}

let asked: Record<string, string> = {}
async function check(chosen: Reading) {
  reading.value = chosen
  asked = fieldsOf(columns.value!, chosen)
  await checkRows()
}

async function checkRows() {
  const checked = await send(body => call('POST', `/api/imports/${kind.value}`, body), { ...asked, changes: String(allowsChanges.value) })
  if (!checked) return
  batch.value = checked
  const answers = carriedOver(settledDoubts, checked.doubts)
  if (answers.length) await settle(answers, null)
}

async function settle(answers: Answer[], remember: boolean | null) {
  const { id, strange, left } = batch.value!
  busy.value = true
  const now = await perform(() => call('POST', `/api/imports/batches/${id}/settle`, { answers, remember }))
  busy.value = false
  if (!now || batch.value?.id !== id) return
  batch.value = { ...now, strange, left }
  settledDoubts = [...settledDoubts, ...now.doubts]
}

async function downloadRefused() {
  gotRefusedRows = true
  await perform(() => download(`/api/imports/batches/${batch.value!.id}/bad`))
}

async function resume(id: string) {
  sentFiles.value = []
  columns.value = undefined
  batch.value = await perform(() => get(`/api/imports/batches/${id}`))
  settledDoubts = batch.value?.doubts ?? []
}

async function send<T>(post: (body: FormData) => Promise<T>, fields: Record<string, string>): Promise<T | undefined> {
  busy.value = true
  problem.value = undefined
  const body = new FormData()
  for (const file of sentFiles.value) body.append('file', file, file.name)
  for (const [name, value] of Object.entries(fields)) body.append(name, value)
  try { return await post(body) }
  catch (thrown) { problem.value = asProblem(thrown); return undefined }
  finally { busy.value = false }
}

function clearBatch() {
  batch.value = undefined
  columns.value = undefined
  problem.value = undefined
  multiBatch.value &&= { ...multiBatch.value, again: true }
  void loadHistory()
}

function leaveMany() {
  multiBatch.value = undefined
  clearBatch()
}

async function importBatch(judge: boolean) {
  busy.value = true
  const now = batch.value!
  batch.value = { ...now, working: true }
  const left = await perform(() => callWith(`/api/imports/batches/${now.id}/take`, { judge }))
  slips.value = [...left?.slips ?? []]
  // A failed import may still have written some rows.
  batch.value = left ?? await get(`/api/imports/batches/${now.id}`).catch(() => now)
  busy.value = false
  void loadHistory()
  if (!left?.madePath) return
  clearBatch()
  await router.push(left.madePath)
}

/** Refreshes the progress of a running import on each live notification. */
async function refreshProgress() {
  if (!batch.value?.working) return
  const response = await get(`/api/imports/batches/${batch.value.id}`)
  // While the import request is still pending, only its response marks the end.
  if (batch.value?.working && (response.working || !busy.value)) batch.value = response
}
useLive('imports', () => void refreshProgress())
</script>

<template>
  <article :class="['import', { card: !batch && !multiBatch }]">
    <PageTitle v-if="!brought" :class="{ 'only-read': batch ?? multiBatch }" />
    <ol v-if="!brought" v-show="!isBatchOpen" :class="['steps', { card: batch }]">
      <li v-if="!alone">
        <b>选择种类，下载模板</b>
        <el-radio-group aria-label="导入内容" v-model="kind" :disabled="busy" @change="clearBatch">
          <el-radio-button v-for="one in kinds.filter(one => !one.group || one.group === only)" :key="one.key" :value="one.key">{{ one.name }}</el-radio-button>
        </el-radio-group>
        <el-select v-if="groups.length" :model-value="kinds.find(one => one.key === kind)?.group ? kind : ''" filterable placeholder="档案条目" aria-label="档案条目的种类"
          :disabled="busy" class="entries" @update:model-value="(key: string) => { kind = key; clearBatch() }">
          <el-option-group v-for="group in groups" :key="group" :label="group">
            <el-option v-for="one in kinds.filter(one => one.group === group)" :key="one.key" :value="one.key" :label="one.name" />
          </el-option-group>
        </el-select>
        <el-button @click="perform(() => download(`/api/imports/${kind}/template`))">下载模板</el-button>
        <span class="hint">模板带下拉选项，另有一页填写说明。{{ hints[kind] }}</span>
      </li>
      <li>
        <b>{{ measurements ? '上传平台导出的表' : '填写后上传' }}</b>
        <input v-if="kind" ref="input" type="file" multiple accept=".xlsx,.xls,.xlsb,.docx,.csv,.txt,.htm,.html,.xml,.geojson,.json,.kml,.ovkml,.kmz,.gpx,.zip"
          class="only-read" tabindex="-1" aria-hidden="true" @change="onFilesPicked">
        <el-button type="primary" :disabled="!kind" :loading="busy && !batch && !columns" @click="input?.click()">选择文件</el-button>
        <template v-if="measurements">
          <input ref="folderInput" type="file" webkitdirectory class="only-read" tabindex="-1" aria-hidden="true" @change="onFilesPicked">
          <el-button @click="folderInput?.click()">选择文件夹</el-button>
          <el-button v-if="alone" @click="perform(() => download(`/api/imports/${kind}/template`))">下载模板</el-button>
          <span class="hint">可选多个文件或压缩包，每个文件最多 5 万行。排放口无需配有数采仪。可先查看判定结果，再决定是否写入。</span>
        </template>
        <span v-else-if="kind" class="hint">Excel、WPS 表格或纯文本表格，一次最多 5 万行；表头相同的多个文件可一并选择。列名可与模板不同。上传后仅作检查，不写入数据。</span>
        <span v-else-if="alone" class="hint">暂无排放口。请先<RouterLink to="/sources/import?kind=outlets">导入排放口</RouterLink>及其限值。</span>
      </li>
    </ol>
    <p v-if="unfinished && !brought && !batch && !columns && !multiBatch" class="hint">
      {{ shortText(unfinished.at) }} 上传的“{{ plainText(unfinished.fileName) }}”还有 {{ unfinished.rows }} 行未导入。
      <button type="button" class="as-link" @click="resume(unfinished.id)">继续核对</button>
    </p>
    <p v-if="problem" class="box-refused fault" role="alert">
      <b>{{ problem.title }}</b><template v-if="problem.detail">；{{ problem.detail }}</template> <CodeLink :code="problem.code" />
    </p>
    <ImportFiles v-if="multiBatch && kind && !batch && !columns" :id="multiBatch.id" :kind="kind" :files="multiBatch.files" :again="multiBatch.again"
      @begun="openMany" @open="chooseFiles([$event])" @leave="leaveMany" />
    <ImportMapping v-if="columns && !batch" :view="columns" :busy="busy" :known="route.query" :before="reading"
      @confirm="check" @look="readHeadings" @cancel="clearBatch" />
    <section v-if="batch?.working" aria-label="导入进度" class="card">
      <h2>{{ plainText(batch.fileName) }}</h2>
      <el-progress :percentage="Math.min(100, Math.round(batch.taken / Math.max(1, batch.total) * 100))" :stroke-width="10" />
      <p class="hint">正在导入：已写入 {{ batch.taken }} 行，共 {{ batch.total }} 行。{{ busy ? '请勿关闭此页。' : '可离开此页，导入将继续。' }}</p>
    </section>
    <ImportCheck v-else-if="batch" :batch="batch" :busy="busy" @settle="settle" @take="importBatch" @download="downloadRefused" @undone="clearBatch">
      <template v-if="!brought && isBatchOpen" #file>
        · <button type="button" class="as-link" :disabled="busy" @click="clearBatch">{{ multiBatch ? '返回该批次' : '更换文件' }}</button>
      </template>
      <template v-if="notes && columns" #sheet>
        <ImportMapping :view="columns" :busy="busy" :known="route.query" :before="reading" :notes="notes" @confirm="check" @look="readHeadings" />
      </template>
      <template #remarks>
        <template v-if="!notes">
          <p v-if="batch.strange.length" class="hint">未读取的列：{{ batch.strange.map(plainText).join('、') }}。</p>
          <p v-if="batch.left.length" class="hint">未读取：{{ batch.left.map(plainText).join('、') }}。</p>
          <p v-if="columns && !batch.taken"><button type="button" class="as-link" @click="batch = undefined">看原表，改读法</button></p>
        </template>
        <p v-for="one in notes ? batch.left.filter(what => !what.startsWith('第')) : []" :key="one" class="hint">未读取：{{ plainText(one) }}。</p>
        <el-checkbox v-if="(batch.counts.changed || !allowsChanges) && sentFiles.length && !batch.taken" v-model="allowsChanges" :disabled="busy"
          @change="checkRows">
          更改已登记的内容
        </el-checkbox>
      </template>
      <ImportShapes v-if="batch.total && !measurements" :id="batch.id" :edition="`${batch.version} ${batch.good} ${batch.total}`" />
    </ImportCheck>
    <template v-if="!brought && !batch && !columns && !multiBatch">
      <WatchedFolder v-if="measurements" :kind="kind" @open="openMany" />
      <RecentImports :past="only ? pastImports.filter(one => kinds.some(each => each.name === one.kindName)) : pastImports" @undone="clearBatch" />
    </template>
    <PasswordSlips v-model="slips" />
  </article>
</template>

<style scoped>
.import { display: flex; flex-direction: column; gap: var(--gap-3); min-width: 0; }
.steps { display: flex; flex-direction: column; gap: var(--gap-3); margin: 0; padding-left: 1.4em; }
.steps li b { margin-right: var(--gap-3); }
.steps li > * { vertical-align: middle; margin-right: var(--gap-2); }
.steps li:only-child { margin-left: -1.4em; list-style: none; }
.steps.card { padding-left: calc(1.4em + var(--gap-4)); }
.entries { width: 190px; }
</style>
