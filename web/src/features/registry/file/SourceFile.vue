<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRouter } from 'vue-router'
import { download, get } from '@/api/client'
import PlanCheck from '@/features/matters/tasks/PlanCheck.vue'
import SourceDoubts from '@/features/matters/tasks/SourceDoubts.vue'
import UnjudgedNote from '@/features/monitoring/unjudged/UnjudgedNote.vue'
import { usePage } from '@/frame/usePage'
import { useSession } from '@/frame/session'
import FormDrawer from '@/ui/FormDrawer.vue'
import LoadState from '@/ui/LoadState.vue'
import { daysOfPeriod } from '@/ui/periods'
import StateTag from '@/ui/StateTag.vue'
import ReturnedNotes from '@/ui/ReturnedNotes.vue'
import { useBusy } from '@/ui/feedback'
import { useLive, useLiveFor } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { dayName, dayOfCell, plainText, today } from '@/ui/format'
import MergeForm from '../merging/MergeForm.vue'
import ListingForm from '../lists/ListingForm.vue'
import BasicFacts from '../sources/BasicFacts.vue'
import DutiesEdit from '../sources/DutiesEdit.vue'
import EnterpriseEdit from '../sources/EnterpriseEdit.vue'
import FactorLimits from '../sources/FactorLimits.vue'
import MonitorEdit from '../sources/MonitorEdit.vue'
import MonitorTable from '../sources/MonitorTable.vue'
import NearbyMap from '../sources/NearbyMap.vue'
import OutletEdit from '../sources/OutletEdit.vue'
import OutletTable from '../sources/OutletTable.vue'
import ReadPermit from '../sources/ReadPermit.vue'
import type { Monitor, Outlet } from '../sources/source'
import FileAmounts from './FileAmounts.vue'
import FileContacts from './FileContacts.vue'
import FileEntries from './FileEntries.vue'
import FileLine from './FileLine.vue'
import FileOffers from './FileOffers.vue'
import FileOpen from './FileOpen.vue'
import FileStanding from './FileStanding.vue'
import FileOutlets from './FileOutlets.vue'
import YearStrip from './YearStrip.vue'
import { entryTable } from './entries'

/** 一源一档: a source's problems, open matters and contacts, today or as of a past day. The day and the part are stored in the URL. */
type OpenForm = { form: 'enterprise' } | { form: 'outlet', outlet?: Outlet } | { form: 'duties', outlet: Outlet } | { form: 'monitor', monitor?: Monitor }

const session = useSession()
const router = useRouter()
const page = usePage(() => load.data.value?.name)
const id = page.param('id')
const pastDay = computed(() => (typeof page.route.query.on === 'string' ? page.route.query.on : ''))
const part = computed(() => (typeof page.route.query.part === 'string' ? page.route.query.part : ''))
const asOf = computed(() => ({ on: pastDay.value || undefined }))
const day = computed(() => pastDay.value || today())

const load = useLoad(() => get(`/api/sources/${id}`, asOf.value))
const history = useLoad(() => get(`/api/sources/${id}/history`, asOf.value))
const openMatters = useLoad(() => get(`/api/sources/${id}/open`, asOf.value))
const entries = useLoad(() => get(`/api/sources/${id}/entries`, asOf.value))
const table = useLoad(entryTable)
const kind = computed(() => table.data.value?.sources.find(one => one.code === load.data.value?.kind))
/** A plot or a river reach is not a firm: it has no score, permit or measurements. */
const isFirm = computed(() => kind.value?.hasIndustry !== false)
const hasOutlets = computed(() => kind.value?.hasOutlets !== false || Boolean(load.data.value?.outlets.length))
const ownMatter = computed(() => openMatters.data.value?.find(matter => matter.mine))
const lastMonths = daysOfPeriod('twelveMonths').from
const stripFrom = computed(() => (day.value >= lastMonths ? lastMonths : `${day.value.slice(0, 4)}-01-01`))
const weeks = useLoad(async () => (session.may('readVerdicts') ? get('/api/verdicts/weeks', { enterpriseId: id, from: stripFrom.value }) : []))
const allLoads = [load, history, openMatters, entries, weeks]
watch(pastDay, () => { for (const one of allLoads) void one.reload() })
useLive('sources', () => { for (const one of [load, history, entries]) void one.reload() })
useLiveFor([load, history, openMatters], ['orders', 'verdicts', 'clues', 'tasks', 'cases'],
  () => { for (const one of [history, openMatters, weeks]) void one.reload() })

function updateQuery(change: Record<string, string>) {
  const query = { on: pastDay.value, part: part.value, ...change }
  void router.replace({ path: page.route.path, query: Object.fromEntries(Object.entries(query).filter(([, value]) => value)) })
}
function pickDay(chosen: string | null) {
  const first = load.data.value?.knownFrom ?? ''
  updateQuery({ on: !chosen || chosen >= today() ? '' : chosen < first ? first : chosen })
}
const isOutOfRange = (cell: Date) => dayOfCell(cell) > today() || dayOfCell(cell) < (load.data.value?.knownFrom ?? '')
const dayWord = computed(() => dayName(pastDay.value))

const openForm = ref<OpenForm>()
const isListingOpen = ref(false)
const isMergeOpen = ref(false)
const isPlanOpen = ref(false)
const { busy: isExporting, run } = useBusy()
async function exportFile(form: 'pdf' | 'docx') {
  await run(() => (form === 'pdf' ? download(`/api/sources/${id}/dossier/pdf`, asOf.value) : download(`/api/sources/${id}/dossier`, asOf.value)))
}
/** The environmental element (air or water) that the source discharges into, if there is only one. */
const element = computed(() => {
  const media = new Set(load.data.value?.outlets.map(outlet => outlet.medium))
  return media.size === 1 ? [...media][0] : undefined
})
const title = computed(() => {
  const now = openForm.value
  if (!now) return ''
  if (now.form === 'enterprise') return '修改基本信息'
  if (now.form === 'outlet') return now.outlet ? `修改排放口 ${now.outlet.code}` : '新增排放口'
  if (now.form === 'duties') return `${now.outlet.code} 的因子、标准与限值`
  return now.monitor ? `修改监测设备 ${now.monitor.mn}` : '新增监测设备'
})
// The file is read-only when it shows a past day or has been merged into another.
const readOnly = computed(() => Boolean(pastDay.value || load.data.value?.mergedInto))
const mayEdit = computed(() => !readOnly.value && session.may('editSources'))
const mayKeep = computed(() => !readOnly.value && session.may('keepSources'))
const mayMonitor = computed(() => !readOnly.value && session.may('manageMonitors'))
const permitEnd = computed(() => entries.data.value?.find(entry => entry.kind === 'permit' && entry.counts)?.answers.valid_to)
const renewalDue = computed(() => {
  const by = entries.data.value?.find(entry => entry.kind === 'permit' && entry.counts)?.renewBy
  return by && by < day.value && (permitEnd.value ?? '') >= day.value ? by : ''
})
const parts = computed(() => [
  { key: '', word: '概况' }, { key: 'entries', word: '档案内容', count: entries.data.value?.length },
  ...(hasOutlets.value ? [
    { key: 'outlets', word: '排放口和限值', count: load.data.value?.outlets.length }, { key: 'monitors', word: '监测设备', count: load.data.value?.monitors.length },
  ] : []),
  { key: 'map', word: '附近地图' },
])

// Other pages can open a form through the URL: `edit=basic`, or the id of the outlet whose factors and limits are to be entered.
watch(() => [page.route.query.edit, load.data.value] as const, ([edit, file]) => {
  if (!edit || !file) return
  const outlet = file.outlets.find(one => one.id === edit)
  if (outlet ? mayEdit.value : mayKeep.value) openForm.value = outlet ? { form: 'duties', outlet } : { form: 'enterprise' }
  updateQuery({})
})

function onSaved() {
  openForm.value = undefined
  for (const one of [load, history, entries]) void one.reload()
}
</script>

<template>
  <LoadState :load="load" :rows="12">
    <template v-if="pastDay" #way><el-button @click="pickDay(null)">回到现在</el-button></template>
    <template #default="{ data }">
      <article class="in-column">
        <header class="card head" :class="{ past: pastDay }">
          <div class="top">
            <div>
              <h1>
                {{ plainText(data.name) }}
                <StateTag v-if="hasOutlets || data.state !== 'operating'" :word="data.condition" :tone="data.conditionTone" />
                <StateTag v-if="data.lists.some(list => list.exemptsFromVisit)" word="无线索免于现场检查" tone="good" />
              </h1>
              <p v-if="data.mergedInto && !pastDay"><RouterLink :to="`/sources/${data.mergedInto}`">该档案已并入其他企业，打开保留的档案 ›</RouterLink></p>
              <p class="sub">
                <span v-if="kind && kind.code !== 'industry'">{{ kind.name }}</span>
                <span>{{ data.divisionName }}</span><span v-if="data.industryName">{{ data.industryName }}</span>
                <span v-for="tag in data.tags" :key="tag">{{ plainText(tag) }}</span>
                <span v-for="label in data.labels" :key="label"><RouterLink :to="`/sources?tag=${encodeURIComponent(label)}`">{{ label }}</RouterLink></span>
                <span v-for="list in data.lists" :key="list.id"><RouterLink :to="`/listings/${list.id}`">{{ list.name }}</RouterLink></span>
                <span v-if="permitEnd && permitEnd < day" class="stressed fault">排污许可已于 {{ permitEnd }} 到期</span>
                <span v-else-if="permitEnd">排污许可有效至 {{ permitEnd }}</span>
                <span v-if="renewalDue" class="stressed fault">应在 {{ renewalDue }} 前申请延续</span>
              </p>
              <p v-if="data.sisters.length" class="in-row-wide muted">
                同一单位的其他厂区：
                <RouterLink v-for="one in data.sisters" :key="one.id" :to="`/sources/${one.id}`" :title="`${one.divisionName} ${one.permitNo ?? ''}`">
                  {{ plainText(one.name) }}
                </RouterLink>
              </p>
              <p v-if="mayKeep && data.lacks.length" class="no-print caution">
                制作文书尚缺：{{ data.lacks.join('、') }}
                <button type="button" class="as-link" @click="openForm = { form: 'enterprise' }">补全</button>
              </p>
            </div>
            <div v-if="pastDay" class="acts in-row"><b class="caution">当前为 {{ dayWord }} 24:00 的档案，不含此后的变化</b><el-button @click="pickDay(null)">回到现在</el-button>
              <el-button :loading="isExporting" @click="exportFile('pdf')">导出当天档案</el-button></div>
            <div v-else class="acts no-print in-row">
              <el-button v-if="ownMatter" type="primary" @click="router.push(ownMatter.path)">{{ ownMatter.kind }}：{{ ownMatter.step }}</el-button>
              <el-button v-if="!readOnly && session.may('registerClues')"
                @click="router.push({ path: '/clues/new', query: { enterprise: id } })">登记线索</el-button>
              <el-button v-if="!readOnly && session.may('dispatchTasks')" @click="isPlanOpen = true">派发检查</el-button>
              <el-button v-if="!readOnly && data.industry && data.state !== 'closed' && session.may('readReports')"
                @click="router.push(`/portraits/enterprise/${id}`)">
                画像
              </el-button>
              <el-dropdown trigger="click" @command="exportFile">
                <el-button :loading="isExporting">导出档案</el-button>
                <template #dropdown>
                  <el-dropdown-menu>
                    <el-dropdown-item command="pdf">PDF，用于打印</el-dropdown-item>
                    <el-dropdown-item command="docx">Word 文档</el-dropdown-item>
                  </el-dropdown-menu>
                </template>
              </el-dropdown>
              <el-dropdown v-if="mayKeep || mayMonitor" trigger="click">
                <el-button>更多</el-button>
                <template #dropdown>
                  <el-dropdown-menu>
                    <el-dropdown-item v-if="mayKeep" @click="openForm = { form: 'enterprise' }">修改基本信息</el-dropdown-item>
                    <el-dropdown-item v-if="mayEdit && isFirm" @click="isListingOpen = true">提出列入名单</el-dropdown-item>
                    <el-dropdown-item v-if="mayKeep" @click="isMergeOpen = true">并入另一家</el-dropdown-item>
                    <el-dropdown-item v-if="mayEdit && hasOutlets" @click="openForm = { form: 'outlet' }">新增排放口</el-dropdown-item>
                    <el-dropdown-item v-if="mayMonitor && hasOutlets" @click="openForm = { form: 'monitor' }">新增监测设备</el-dropdown-item>
                  </el-dropdown-menu>
                </template>
              </el-dropdown>
            </div>
          </div>
          <div class="time no-print">
            <span class="switch">
              <button type="button" :aria-pressed="!pastDay" @click="pickDay(null)">现在</button>
              <el-date-picker :model-value="pastDay || null" value-format="YYYY-MM-DD" placeholder="某一天" aria-label="查看历史档案" :clearable="false"
                :disabled-date="isOutOfRange" @update:model-value="(chosen: string) => pickDay(chosen)" />
            </span>
            <YearStrip :from="stripFrom" :weeks="weeks.data.value ?? []" :events="history.data.value ?? []" :day="day" @pick="pickDay" />
          </div>
          <nav class="in-row-wide gap-above" aria-label="本页各部分">
            <button v-for="one in parts" :key="one.key" type="button" :aria-current="part === one.key" @click="updateQuery({ part: one.key })">
              {{ one.word }}<small v-if="one.count">{{ one.count }}</small>
            </button>
            <button v-if="isFirm && !readOnly && session.may('readOrders')" type="button" @click="router.push(`/permits/${id}`)">排污许可 ›</button>
          </nav>
        </header>
        <ReturnedNotes :matter="id" />
        <FileOffers v-if="mayKeep" :source="id" @changed="load.reload()" />
        <SourceDoubts v-if="!readOnly && session.may('readClues')" :enterprise-id="id" />
        <UnjudgedNote v-if="data.monitors.length && !pastDay" :enterprise-id="id" />
        <div v-if="part === ''" class="two">
          <div class="main in-column">
            <FileOutlets v-if="hasOutlets && session.may('readReadings')" :outlets="data.outlets" :day="pastDay || undefined" />
            <FileOpen :name="data.name" :matters="openMatters.data.value ?? []" :past="pastDay ? dayWord : undefined" />
            <div class="pair">
              <FileAmounts v-if="isFirm && session.may('readReadings')" :enterprise="id" :day="day" :past="Boolean(pastDay)" />
              <FileContacts :source="data" :firm="isFirm" :entries="entries.data.value ?? []" />
            </div>
            <FileStanding v-if="isFirm" :source="id" :on="pastDay || undefined" />
            <section class="card" aria-label="基本信息"><h2>基本信息</h2><BasicFacts :source="data" :firm="isFirm" /></section>
          </div>
          <FileLine :lines="history.data.value ?? []" :opens-on="page.route.query.line?.toString()" class="line" />
        </div>
        <FileEntries v-else-if="part === 'entries'" :source="id" :source-kind="data.kind" :entries="entries.data.value ?? []"
          :past="Boolean(pastDay)" :editable="mayEdit || (!readOnly && Boolean(session.post?.enterpriseId))" @changed="onSaved" />
        <template v-else-if="part === 'outlets'">
          <section class="card" aria-label="排放口">
            <h2>排放口</h2><OutletTable :outlets="data.outlets" :editable="mayEdit" @edit="outlet => { openForm = { form: 'outlet', outlet } }" />
            <ReadPermit v-if="mayEdit" :source="data" @done="load.reload()" />
          </section>
          <section class="card" aria-label="因子与限值">
            <h2>因子与限值</h2><FactorLimits :outlets="data.outlets" :editable="mayEdit" @edit="outlet => { openForm = { form: 'duties', outlet } }" />
          </section>
        </template>
        <section v-else-if="part === 'monitors'" class="card" aria-label="监测设备">
          <h2>监测设备</h2>
          <MonitorTable :source="data" :editable="mayMonitor" @edit="monitor => { openForm = { form: 'monitor', monitor } }" @changed="onSaved" />
        </section>
        <section v-else class="card" aria-label="附近地图"><NearbyMap :source="data" /></section>
      </article>
      <PlanCheck v-if="session.may('dispatchTasks')" v-model:open="isPlanOpen" :source="data" :element="element" />
      <MergeForm v-model:open="isMergeOpen" :source="data" @done="onSaved" />
      <ListingForm v-model:open="isListingOpen" :source="data" @done="onSaved" />
      <FormDrawer v-slot="{ close }" :model-value="openForm !== undefined" :title="title" :width="openForm?.form === 'duties' ? 1080 : 760"
        @update:model-value="openForm = undefined">
        <EnterpriseEdit v-if="openForm?.form === 'enterprise'" :source="data" @saved="onSaved" @cancel="close" />
        <OutletEdit v-else-if="openForm?.form === 'outlet'" :enterprise="data.id" :outlet="openForm.outlet" @saved="onSaved" @cancel="close" />
        <DutiesEdit v-else-if="openForm?.form === 'duties'" :outlet="openForm.outlet" :permit="data.permitNo" @saved="onSaved" @cancel="close" />
        <MonitorEdit v-else-if="openForm?.form === 'monitor'" :source="data" :monitor="openForm.monitor" @saved="onSaved" @cancel="close" />
      </FormDrawer>
    </template>
  </LoadState>
</template>

<style scoped>
.head { padding-bottom: 0; }
.past { border-color: #e3d3a6; background: #fdf8ec; }
.top { display: flex; justify-content: space-between; gap: var(--gap-3); flex-wrap: wrap; }
h1 { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-2); overflow-wrap: anywhere; }
.sub { display: flex; flex-wrap: wrap; color: var(--ink-2); }
.sub span + span::before { content: '•'; margin: 0 var(--gap-2); }
.time { display: flex; align-items: flex-end; gap: var(--gap-4); margin-top: var(--gap-3); padding-top: var(--gap-3); border-top: 1px solid var(--line); }
.time .year { flex: 1; }
.switch { display: flex; flex: none; align-items: center; margin-bottom: 18px; }
.switch button {
  padding: 0 12px; border: 1px solid #cfd7d3; border-right: 0; border-radius: var(--radius) 0 0 var(--radius); background: none; line-height: 30px;
  cursor: pointer;
}
.switch button[aria-pressed=true] { background: var(--accent); color: #fff; font-weight: 600; }
.switch :deep(.el-date-editor) { width: 128px; }
nav button { padding: 6px 2px; border: 0; border-bottom: 2px solid transparent; background: none; cursor: pointer; color: var(--ink-2); }
nav [aria-current=true] { border-color: var(--accent); color: var(--accent); font-weight: 600; }
nav small { margin-left: 4px; color: var(--ink-3); }
.two { display: grid; grid-template-columns: minmax(0, 1fr) 372px; gap: var(--gap-3); align-items: start; }
.pair { display: grid; grid-template-columns: 1fr 1fr; gap: var(--gap-3); }
.pair > :only-child { grid-column: 1 / -1; }
h2 { margin-bottom: var(--gap-3); }
@media (max-width: 1100px) { .two { grid-template-columns: minmax(0, 1fr); } }
@media (max-width: 800px) { .pair { grid-template-columns: minmax(0, 1fr); } .time { flex-direction: column; align-items: stretch; } }
</style>
