<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { call, callWith, download, get } from '@/api/client'
import { asProblem, type Problem } from '@/api/problem'
import type { Schemas } from '@/api/served'
import PasswordSlips from '@/features/platform/accounts/PasswordSlips.vue'
import { useMenuChoices } from '@/frame/menuChoices'
import PageTitle from '@/frame/PageTitle.vue'
import CodeLink from '@/ui/CodeLink.vue'
import { perform } from '@/ui/feedback'
import { useLive } from '@/ui/useLive'
import { minuteText, plainText } from '@/ui/format'
import { carriedOver, type Answer, type Batch, type Doubt } from './batch'
import ImportCheck from './ImportCheck.vue'
import ImportFiles from './ImportFiles.vue'
import ImportMapping from './ImportMapping.vue'
import ImportShapes from './ImportShapes.vue'
import RecentImports from './RecentImports.vue'
import { fieldsOf, notesOf, placeFields, type Reading, type SheetView } from './sheet'
import WatchedFolder from './WatchedFolder.vue'

const props = defineProps<{
  /** Key of the kind that the page opens on, unless its address names another. */
  opens?: string
  /** A table that another page has at hand: it is checked at once, and no other is asked for. */
  brought?: File
  /** Only the kinds of this group are offered. */
  only?: string
  /** Only the kind that it opens on is offered. */
  alone?: boolean
}>()
const [route, router] = [useRoute(), useRouter()]
const kinds = shallowRef<Schemas['ImportEndpointsKindView'][]>([])
const kind = ref('')
const menu = useMenuChoices()
const offer = (found: readonly Schemas['ImportEndpointsKindView'][]) => {
  kinds.value = found.filter(one => props.alone ? one.key === props.opens : !props.only || one.group === props.only)
}
void get('/api/imports').then(found => {
  offer(found)
  kind.value = kinds.value.find(one => one.key === (route.query.kind ?? props.opens))?.key ?? kinds.value[0]?.key ?? ''
  choose(props.brought ? [props.brought] : [])
})
const measurements = computed(() => kinds.value.find(one => one.key === kind.value)?.measurements)
const groups = computed(() => [...new Set(kinds.value.map(one => one.group).filter(group => group && group !== props.only))])
watch(() => route.query.kind, (asked) => {
  if (busy.value || !kinds.value.some(one => one.key === asked)) return
  kind.value = String(asked)
  forget()
})
const hints: Record<string, string> = {
  enterprises: '本单位现有的名单可以直接上传，行业可以写平常的叫法。',
  outlets: '先企业，再排放口，再设备和限值。',
  series: '监控平台导出的小时值、日值表可以直接上传，不必改成模板。',
  results: '每个样品的每个监测项目一行。',
  listings: '重点单位名录和正面清单都在这里导入；正面清单由执法机构负责人导入。',
  'old-decisions': '请先导入企业名单；已经办结的才在这里导入。',
  'open-cases': '已经立案、尚未结案的案件；请先导入企业和人员名单。',
  people: '一次最多 200 人；导入后打印口令条，口令只显示这一次。',
  receipts: '平台给的回执可以直接上传，再选定是哪张报表。被退回的行回到承办人的待办。',
  ledgers: '每个排放口每天一行；已经填报的日期要更正时写明理由。',
}
const batch = shallowRef<Batch>()
const problem = shallowRef<Problem>()
const slips = shallowRef<Schemas['PasswordSlip'][]>([])
const busy = ref(false)
// A list exported here, edited and brought back, changes what is registered: shown before it is taken.
const changes = ref(true)
const [input, folderInput] = [ref<HTMLInputElement>(), ref<HTMLInputElement>()]
// While there is something to settle or to take, the batch has the page to itself.
const inHand = computed(() => many.value ?? (batch.value && (batch.value.working || !batch.value.taken || batch.value.good + batch.value.counts.waiting > 0)))

const past = shallowRef<Schemas['ImportEndpointsPast'][]>([])
const begun = shallowRef<Schemas['ImportEndpointsUnfinished'][]>([])
const unfinished = computed(() => begun.value.find(one => one.kind === kind.value))
const lookBack = async () => { [past.value, begun.value] = await Promise.all([get('/api/imports/batches'), get('/api/imports/batches/unfinished')]) }
void lookBack()

// The files stay at hand: with another reading they go up again.
const sent = shallowRef<readonly File[]>([])
const columns = shallowRef<SheetView>()
const reading = shallowRef<Reading>()
const notes = computed(() => batch.value && columns.value && measurements.value && !batch.value.taken ? notesOf(batch.value, columns.value) : undefined)
// Many files of measurements are a batch of their own. One of them may be opened by itself meanwhile.
const many = shallowRef<{ files: readonly File[], id?: string, again: boolean }>()
const openMany = (id: string) => { many.value = { files: [], id, again: false } }
watch(() => route.query.batch, (id) => { if (typeof id === 'string') openMany(id) }, { immediate: true })

// What was settled holds when the same file goes up again, or the rows that were handed back.
let settled: readonly Doubt[] = []
let handedBack = false

function picked(event: Event) {
  const picker = event.target as HTMLInputElement
  const files = [...picker.files ?? []].filter(file => !/^(\.|~\$|Thumbs\.db$|desktop\.ini$)/.test(file.name))
  picker.value = ''
  if (!measurements.value || (files.length < 2 && !files[0]?.name.toLowerCase().endsWith('.zip'))) return choose(files)
  forget()
  many.value = { files, again: false }
}

function choose(files: readonly File[]) {
  if (!files.length) return
  if (!handedBack) settled = []
  handedBack = false
  sent.value = files
  batch.value = undefined
  void look()
}

/** Reads the headings. A table whose reading needs nobody is checked at once, and so are measurements, whose reading stays on the page. */
async function look(where?: { head?: number, sheet?: string }) {
  const seen = await send(body => call('POST', `/api/imports/${kind.value}/columns`, body), placeFields(where))
  if (!seen) return
  // The address may name a value for all rows, which only the step with the columns takes.
  const preset = seen.columns.some(one => one.title in route.query)
  const lacking = seen.columns.some(one => one.required && !one.asked && !(one.title in seen.facts) && seen.headings.every(each => each.column !== one.title))
  reading.value = batch.value = undefined
  asked = placeFields(where)
  if (!preset && (measurements.value ? !lacking : seen.fits && !where)) await again()
  columns.value = seen
}

let asked: Record<string, string> = {}
async function check(chosen: Reading) {
  reading.value = chosen
  asked = fieldsOf(columns.value!, chosen)
  await again()
}

async function again() {
  const checked = await send(body => call('POST', `/api/imports/${kind.value}`, body), { ...asked, changes: String(changes.value) })
  if (!checked) return
  batch.value = checked
  const answers = carriedOver(settled, checked.doubts)
  if (answers.length) await settle(answers, null)
}

async function settle(answers: Answer[], remember: boolean | null) {
  const { id, strange, left } = batch.value!
  busy.value = true
  const now = await perform(() => call('POST', `/api/imports/batches/${id}/settle`, { answers, remember }))
  busy.value = false
  if (!now || batch.value?.id !== id) return
  batch.value = { ...now, strange, left }
  settled = [...settled, ...now.doubts]
}

async function handBack() {
  handedBack = true
  await perform(() => download(`/api/imports/batches/${batch.value!.id}/bad`))
}

async function resume(id: string) {
  sent.value = []
  columns.value = undefined
  batch.value = await perform(() => get(`/api/imports/batches/${id}`))
  settled = batch.value?.doubts ?? []
}

async function send<T>(post: (body: FormData) => Promise<T>, fields: Record<string, string>): Promise<T | undefined> {
  busy.value = true
  problem.value = undefined
  const body = new FormData()
  for (const file of sent.value) body.append('file', file, file.name)
  for (const [name, value] of Object.entries(fields)) body.append(name, value)
  try { return await post(body) }
  catch (thrown) { problem.value = asProblem(thrown); return undefined }
  finally { busy.value = false }
}

function forget() {
  batch.value = undefined
  columns.value = undefined
  problem.value = undefined
  many.value &&= { ...many.value, again: true }
  void lookBack()
}

function leaveMany() {
  many.value = undefined
  forget()
}

async function take(judge: boolean) {
  busy.value = true
  const now = batch.value!
  batch.value = { ...now, working: true }
  const left = await perform(() => callWith(`/api/imports/batches/${now.id}/take`, { judge }))
  slips.value = [...left?.slips ?? []]
  // A taking that failed may have brought some rows in.
  batch.value = left ?? await get(`/api/imports/batches/${now.id}`).catch(() => now)
  busy.value = false
  void lookBack()
  // The first outlet brings the functions of loggers back.
  if (menu.noLoggers && now.kind === 'outlets') await Promise.all([menu.load(), get('/api/imports').then(offer)])
  if (!left?.madePath) return
  forget()
  await router.push(left.madePath)
}

/** Each news of a list that is being taken shows how far it is. */
async function follow() {
  if (!batch.value?.working) return
  const seen = await get(`/api/imports/batches/${batch.value.id}`)
  // While the taking itself is still to answer, that answer tells the end.
  if (batch.value?.working && (seen.working || !busy.value)) batch.value = seen
}
useLive('imports', () => void follow())
</script>

<template>
  <article :class="['import', { card: !batch && !many }]">
    <PageTitle v-if="!brought" :class="{ 'only-read': batch ?? many }" />
    <ol v-if="!brought" v-show="!inHand" :class="['steps', { card: batch }]">
      <li v-if="!alone">
        <b>选种类，下载模板</b>
        <el-radio-group aria-label="导入内容" v-model="kind" :disabled="busy" @change="forget">
          <el-radio-button v-for="one in kinds.filter(one => !one.group || one.group === only)" :key="one.key" :value="one.key">{{ one.name }}</el-radio-button>
        </el-radio-group>
        <el-select v-if="groups.length" :model-value="kinds.find(one => one.key === kind)?.group ? kind : ''" filterable placeholder="档案条目" aria-label="档案条目的种类"
          :disabled="busy" class="entries" @update:model-value="(key: string) => { kind = key; forget() }">
          <el-option-group v-for="group in groups" :key="group" :label="group">
            <el-option v-for="one in kinds.filter(one => one.group === group)" :key="one.key" :value="one.key" :label="one.name" />
          </el-option-group>
        </el-select>
        <el-button @click="perform(() => download(`/api/imports/${kind}/template`))">下载模板</el-button>
        <span class="hint">模板带下拉选项，另有一页填写说明。{{ hints[kind] }}</span>
      </li>
      <li>
        <b>{{ measurements ? '上传平台导出的表' : '填好后上传' }}</b>
        <input v-if="kind" ref="input" type="file" multiple accept=".xlsx,.xls,.csv,.txt,.htm,.html,.xml,.geojson,.json,.kml,.ovkml,.kmz,.gpx,.zip"
          class="only-read" tabindex="-1" aria-hidden="true" @change="picked">
        <el-button type="primary" :disabled="!kind" :loading="busy && !batch && !columns" @click="input?.click()">选择文件</el-button>
        <template v-if="measurements">
          <input ref="folderInput" type="file" webkitdirectory class="only-read" tabindex="-1" aria-hidden="true" @change="picked">
          <el-button @click="folderInput?.click()">选择文件夹</el-button>
          <el-button v-if="alone" @click="perform(() => download(`/api/imports/${kind}/template`))">下载模板</el-button>
          <span class="hint">可以选多个文件或者压缩包，每个文件最多 5 万行。排放口不必有数采仪。先看到判定结果，再决定是否写入。</span>
        </template>
        <span v-else-if="kind" class="hint">Excel、WPS 表格或者纯文本表格，一次最多 5 万行；表头相同的几个文件可以一起选。列名与模板不同也可以。上传只作检查，不写入。</span>
        <span v-else-if="alone" class="hint">还没有排放口。请先<RouterLink to="/sources/import?kind=outlets">导入排放口</RouterLink>和它的限值。</span>
      </li>
    </ol>
    <p v-if="unfinished && !brought && !batch && !columns && !many" class="hint">
      {{ minuteText(unfinished.at) }} 上传的“{{ plainText(unfinished.fileName) }}”还有 {{ unfinished.rows }} 行没有导入。
      <button type="button" class="as-link" @click="resume(unfinished.id)">接着核对</button>
    </p>
    <p v-if="problem" class="refused" role="alert">
      <b>{{ problem.title }}</b><template v-if="problem.detail">；{{ problem.detail }}</template> <CodeLink :code="problem.code" />
    </p>
    <ImportFiles v-if="many && kind && !batch && !columns" :id="many.id" :kind="kind" :files="many.files" :again="many.again"
      @begun="openMany" @open="choose([$event])" @leave="leaveMany" />
    <ImportMapping v-if="columns && !batch" :view="columns" :busy="busy" :known="route.query" :before="reading"
      @confirm="check" @look="look" @cancel="forget" />
    <section v-if="batch?.working" aria-label="导入进度" class="card">
      <h2>{{ plainText(batch.fileName) }}</h2>
      <el-progress :percentage="Math.min(100, Math.round(batch.taken / Math.max(1, batch.total) * 100))" :stroke-width="10" />
      <p class="hint">正在导入：已写入 {{ batch.taken }} 行，共 {{ batch.total }} 行。{{ busy ? '请不要关闭此页。' : '可以离开此页，导入会继续。' }}</p>
    </section>
    <ImportCheck v-else-if="batch" :batch="batch" :busy="busy" @settle="settle" @take="take" @download="handBack" @undone="forget">
      <template v-if="!brought && inHand" #file>
        · <button type="button" class="as-link" :disabled="busy" @click="forget">{{ many ? '回到这一批' : '换一个文件' }}</button>
      </template>
      <template v-if="notes && columns" #sheet>
        <ImportMapping :view="columns" :busy="busy" :known="route.query" :before="reading" :notes="notes" @confirm="check" @look="look" />
      </template>
      <template #remarks>
        <template v-if="!notes">
          <p v-if="batch.strange.length" class="hint">未读取的列：{{ batch.strange.map(plainText).join('、') }}。</p>
          <p v-if="batch.left.length" class="hint">未读取：{{ batch.left.map(plainText).join('、') }}。</p>
          <p v-if="columns && !batch.taken"><button type="button" class="as-link" @click="batch = undefined">看原表，改读法</button></p>
        </template>
        <p v-for="one in notes ? batch.left.filter(what => !what.startsWith('第')) : []" :key="one" class="hint">未读取：{{ plainText(one) }}。</p>
        <el-checkbox v-if="(batch.counts.changed || !changes) && sent.length && !batch.taken" v-model="changes" :disabled="busy" @change="again">
          更改已登记的内容
        </el-checkbox>
      </template>
      <ImportShapes v-if="batch.total && !measurements" :id="batch.id" :edition="`${batch.version} ${batch.good} ${batch.total}`" />
    </ImportCheck>
    <template v-if="!brought && !batch && !columns && !many">
      <WatchedFolder v-if="measurements" :kind="kind" @open="openMany" />
      <RecentImports :past="past" @undone="forget" />
    </template>
    <PasswordSlips v-model="slips" />
  </article>
</template>

<style scoped>
.import { display: flex; flex-direction: column; gap: var(--gap-3); min-width: 0; }
.steps { display: flex; flex-direction: column; gap: var(--gap-3); margin: 0; padding-left: 1.4em; }
.steps li b { margin-right: var(--gap-3); }
.steps li > * { vertical-align: middle; margin-right: var(--gap-2); }
.refused { padding: var(--gap-3); border-left: 3px solid var(--overdue); background: #fbeeec; color: var(--overdue-text); }
.steps li:only-child { margin-left: -1.4em; list-style: none; }
.steps.card { padding-left: calc(1.4em + var(--gap-4)); }
.entries { width: 190px; }
</style>
