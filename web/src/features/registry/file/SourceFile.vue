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
import { perform } from '@/ui/feedback'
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
import type { Monitor, Outlet } from '../sources/source'
import FileAmounts from './FileAmounts.vue'
import FileContacts from './FileContacts.vue'
import FileEntries from './FileEntries.vue'
import FileLine from './FileLine.vue'
import FileOpen from './FileOpen.vue'
import FileStanding from './FileStanding.vue'
import FileOutlets from './FileOutlets.vue'
import YearStrip from './YearStrip.vue'
import { entryTable } from './entries'

/** 一源一档: what is wrong, what is open, whom to ring; today, or as it stood on a past day. Day and part stand in the address. */
type Opened = { form: 'enterprise' } | { form: 'outlet', outlet?: Outlet } | { form: 'duties', outlet: Outlet } | { form: 'monitor', monitor?: Monitor }

const session = useSession()
const router = useRouter()
const page = usePage(() => load.data.value?.name)
const id = page.param('id')
const on = computed(() => (typeof page.route.query.on === 'string' ? page.route.query.on : ''))
const part = computed(() => (typeof page.route.query.part === 'string' ? page.route.query.part : ''))
const asOf = computed(() => ({ on: on.value || undefined }))
const day = computed(() => on.value || today())

const load = useLoad(() => get(`/api/sources/${id}`, asOf.value))
const history = useLoad(() => get(`/api/sources/${id}/history`, asOf.value))
const open = useLoad(() => get(`/api/sources/${id}/open`, asOf.value))
const entries = useLoad(() => get(`/api/sources/${id}/entries`, asOf.value))
const table = useLoad(entryTable)
const kind = computed(() => table.data.value?.sources.find(one => one.code === load.data.value?.kind))
/** A plot or a river reach is nobody's firm: nothing is scored, permitted or measured there. */
const firm = computed(() => kind.value?.hasIndustry !== false)
const discharges = computed(() => kind.value?.hasOutlets !== false || Boolean(load.data.value?.outlets.length))
const mine = computed(() => open.data.value?.find(matter => matter.mine))
const lastMonths = daysOfPeriod('twelveMonths').from
const stripFrom = computed(() => (day.value >= lastMonths ? lastMonths : `${day.value.slice(0, 4)}-01-01`))
const weeks = useLoad(async () => (session.may('readVerdicts') ? get('/api/verdicts/weeks', { enterpriseId: id, from: stripFrom.value }) : []))
const all = [load, history, open, entries, weeks]
watch(on, () => { for (const one of all) void one.reload() })
useLive('sources', () => { for (const one of [load, history, entries]) void one.reload() })
useLiveFor([load, history, open], ['orders', 'verdicts', 'clues', 'tasks', 'cases'], () => { for (const one of [history, open, weeks]) void one.reload() })

function go(change: Record<string, string>) {
  const query = { on: on.value, part: part.value, ...change }
  void router.replace({ path: page.route.path, query: Object.fromEntries(Object.entries(query).filter(([, value]) => value)) })
}
function pick(chosen: string | null) {
  const first = load.data.value?.knownFrom ?? ''
  go({ on: !chosen || chosen >= today() ? '' : chosen < first ? first : chosen })
}
const outside = (cell: Date) => dayOfCell(cell) > today() || dayOfCell(cell) < (load.data.value?.knownFrom ?? '')
const dayWord = computed(() => dayName(on.value))

const opened = ref<Opened>()
const proposing = ref(false)
const merging = ref(false)
const planning = ref(false)
const saving = ref(false)
async function save(form: 'pdf' | 'docx') {
  saving.value = true
  await perform(() => (form === 'pdf' ? download(`/api/sources/${id}/dossier/pdf`, asOf.value) : download(`/api/sources/${id}/dossier`, asOf.value)))
  saving.value = false
}
/** What the source discharges, where that is a single element. */
const element = computed(() => {
  const media = new Set(load.data.value?.outlets.map(outlet => outlet.medium))
  return media.size === 1 ? [...media][0] : undefined
})
const title = computed(() => {
  const now = opened.value
  if (!now) return ''
  if (now.form === 'enterprise') return '修改基本信息'
  if (now.form === 'outlet') return now.outlet ? `修改排放口 ${now.outlet.code}` : '新增排放口'
  if (now.form === 'duties') return `${now.outlet.code} 的因子、标准与限值`
  return now.monitor ? `修改监测设备 ${now.monitor.mn}` : '新增监测设备'
})
// What is past is not changed any more, nor a file that went into another.
const closed = computed(() => Boolean(on.value || load.data.value?.mergedInto))
const mayEdit = computed(() => !closed.value && session.may('editSources'))
const mayKeep = computed(() => !closed.value && session.may('keepSources'))
const mayMonitor = computed(() => !closed.value && session.may('manageMonitors'))
const permit = computed(() => entries.data.value?.find(entry => entry.kind === 'permit' && entry.counts)?.answers.valid_to)
const renewal = computed(() => {
  const by = entries.data.value?.find(entry => entry.kind === 'permit' && entry.counts)?.renewBy
  return by && by < day.value && (permit.value ?? '') >= day.value ? by : ''
})
const parts = computed(() => [
  { key: '', word: '概况' }, { key: 'entries', word: '档案内容', count: entries.data.value?.length },
  ...(discharges.value ? [
    { key: 'outlets', word: '排放口和限值', count: load.data.value?.outlets.length }, { key: 'monitors', word: '监测设备', count: load.data.value?.monitors.length },
  ] : []),
  { key: 'map', word: '附近地图' },
])

// Other pages lead to a form: `edit=basic`, or the id of the outlet whose factors and limits are to be entered.
watch(() => [page.route.query.edit, load.data.value] as const, ([edit, file]) => {
  if (!edit || !file) return
  const outlet = file.outlets.find(one => one.id === edit)
  if (outlet ? mayEdit.value : mayKeep.value) opened.value = outlet ? { form: 'duties', outlet } : { form: 'enterprise' }
  go({})
})

function saved() {
  opened.value = undefined
  for (const one of [load, history, entries]) void one.reload()
}
</script>

<template>
  <LoadState :load="load" :rows="12">
    <template v-if="on" #way><el-button @click="pick(null)">回到现在</el-button></template>
    <template #default="{ data }">
      <article class="file">
        <header class="card head" :class="{ past: on }">
          <div class="top">
            <div>
              <h1>
                {{ plainText(data.name) }}
                <StateTag v-if="discharges || data.state !== 'operating'" :word="data.condition" :tone="data.conditionTone" />
                <StateTag v-if="data.lists.some(list => list.exemptsFromVisit)" word="无线索免于现场检查" tone="good" />
              </h1>
              <p v-if="data.mergedInto && !on"><RouterLink :to="`/sources/${data.mergedInto}`">这份档案已经并入另一家，打开留下的档案 ›</RouterLink></p>
              <p class="sub">
                <span v-if="kind && kind.code !== 'industry'">{{ kind.name }}</span>
                <span>{{ data.divisionName }}</span><span v-if="data.industryName">{{ data.industryName }}</span>
                <span v-for="tag in data.tags" :key="tag">{{ plainText(tag) }}</span>
                <span v-for="label in data.labels" :key="label"><RouterLink :to="`/sources?tag=${encodeURIComponent(label)}`">{{ label }}</RouterLink></span>
                <span v-for="list in data.lists" :key="list.id"><RouterLink :to="`/listings/${list.id}`">{{ list.name }}</RouterLink></span>
                <span v-if="permit && permit < day" class="ended">排污许可已于 {{ permit }} 到期</span>
                <span v-else-if="permit">排污许可有效至 {{ permit }}</span>
                <span v-if="renewal" class="ended">应在 {{ renewal }} 前申请延续</span>
              </p>
              <p v-if="data.sisters.length" class="sisters">
                同一单位的其他厂区：
                <RouterLink v-for="one in data.sisters" :key="one.id" :to="`/sources/${one.id}`" :title="`${one.divisionName} ${one.permitNo ?? ''}`">
                  {{ plainText(one.name) }}
                </RouterLink>
              </p>
              <p v-if="mayKeep && data.lacks.length" class="then no-print">
                制作文书还缺：{{ data.lacks.join('、') }}
                <button type="button" class="as-link" @click="opened = { form: 'enterprise' }">补全</button>
              </p>
            </div>
            <div v-if="on" class="acts"><b class="then">这是 {{ dayWord }} 24:00 的档案，之后的变化不显示</b><el-button @click="pick(null)">回到现在</el-button>
              <el-button :loading="saving" @click="save('pdf')">导出当天档案</el-button></div>
            <div v-else class="acts no-print">
              <el-button v-if="mine" type="primary" @click="router.push(mine.path)">{{ mine.kind }}：{{ mine.step }}</el-button>
              <el-button v-if="!closed && session.may('registerClues')" @click="router.push({ path: '/clues/new', query: { enterprise: id } })">登记线索</el-button>
              <el-button v-if="!closed && session.may('dispatchTasks')" @click="planning = true">派发检查</el-button>
              <el-button v-if="!closed && data.industry && data.state !== 'closed' && session.may('readReports')"
                @click="router.push(`/portraits/enterprise/${id}`)">
                画像
              </el-button>
              <el-dropdown trigger="click" @command="save">
                <el-button :loading="saving">导出档案</el-button>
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
                    <el-dropdown-item v-if="mayKeep" @click="opened = { form: 'enterprise' }">修改基本信息</el-dropdown-item>
                    <el-dropdown-item v-if="mayEdit && firm" @click="proposing = true">提出列入名单</el-dropdown-item>
                    <el-dropdown-item v-if="mayKeep" @click="merging = true">并入另一家</el-dropdown-item>
                    <el-dropdown-item v-if="mayEdit && discharges" @click="opened = { form: 'outlet' }">新增排放口</el-dropdown-item>
                    <el-dropdown-item v-if="mayMonitor && discharges" @click="opened = { form: 'monitor' }">新增监测设备</el-dropdown-item>
                  </el-dropdown-menu>
                </template>
              </el-dropdown>
            </div>
          </div>
          <div class="time no-print">
            <span class="switch">
              <button type="button" :aria-pressed="!on" @click="pick(null)">现在</button>
              <el-date-picker :model-value="on || null" value-format="YYYY-MM-DD" placeholder="某一天" aria-label="查看某一天的档案" :clearable="false"
                :disabled-date="outside" @update:model-value="(chosen: string) => pick(chosen)" />
            </span>
            <YearStrip :from="stripFrom" :weeks="weeks.data.value ?? []" :events="history.data.value ?? []" :day="day" @pick="pick" />
          </div>
          <nav aria-label="本页各部分">
            <button v-for="one in parts" :key="one.key" type="button" :aria-current="part === one.key" @click="go({ part: one.key })">
              {{ one.word }}<small v-if="one.count">{{ one.count }}</small>
            </button>
            <button v-if="firm && !closed && session.may('readOrders')" type="button" @click="router.push(`/permits/${id}`)">排污许可 ›</button>
          </nav>
        </header>
        <ReturnedNotes :matter="id" />
        <SourceDoubts v-if="!closed && session.may('readClues')" :enterprise-id="id" />
        <UnjudgedNote v-if="data.monitors.length && !on" :enterprise-id="id" />
        <div v-if="part === ''" class="two">
          <div class="main">
            <FileOutlets v-if="discharges && session.may('readReadings')" :outlets="data.outlets" :day="on || undefined" />
            <FileOpen :name="data.name" :matters="open.data.value ?? []" :past="on ? dayWord : undefined" />
            <div class="pair">
              <FileAmounts v-if="firm && session.may('readReadings')" :enterprise="id" :day="day" :past="Boolean(on)" />
              <FileContacts :source="data" :firm="firm" :entries="entries.data.value ?? []" />
            </div>
            <FileStanding v-if="firm" :source="id" :on="on || undefined" />
            <section class="card" aria-label="基本信息"><h2>基本信息</h2><BasicFacts :source="data" :firm="firm" /></section>
          </div>
          <FileLine :lines="history.data.value ?? []" class="line" />
        </div>
        <FileEntries v-else-if="part === 'entries'" :source="id" :source-kind="data.kind" :entries="entries.data.value ?? []"
          :past="Boolean(on)" :editable="mayEdit || (!closed && Boolean(session.post?.enterpriseId))" @changed="saved" />
        <template v-else-if="part === 'outlets'">
          <section class="card" aria-label="排放口">
            <h2>排放口</h2><OutletTable :outlets="data.outlets" :editable="mayEdit" @edit="outlet => { opened = { form: 'outlet', outlet } }" />
          </section>
          <section class="card" aria-label="因子与限值">
            <h2>因子与限值</h2><FactorLimits :outlets="data.outlets" :editable="mayEdit" @edit="outlet => { opened = { form: 'duties', outlet } }" />
          </section>
        </template>
        <section v-else-if="part === 'monitors'" class="card" aria-label="监测设备">
          <h2>监测设备</h2>
          <MonitorTable :source="data" :editable="mayMonitor" @edit="monitor => { opened = { form: 'monitor', monitor } }" @changed="saved" />
        </section>
        <section v-else class="card" aria-label="附近地图"><NearbyMap :source="data" /></section>
      </article>
      <PlanCheck v-if="session.may('dispatchTasks')" v-model:open="planning" :source="data" :element="element" />
      <MergeForm v-model:open="merging" :source="data" @done="saved" />
      <ListingForm v-model:open="proposing" :source="data" @done="saved" />
      <FormDrawer v-slot="{ close }" :model-value="opened !== undefined" :title="title" :width="opened?.form === 'duties' ? 1080 : 760"
        @update:model-value="opened = undefined">
        <EnterpriseEdit v-if="opened?.form === 'enterprise'" :source="data" @saved="saved" @cancel="close" />
        <OutletEdit v-else-if="opened?.form === 'outlet'" :enterprise="data.id" :outlet="opened.outlet" @saved="saved" @cancel="close" />
        <DutiesEdit v-else-if="opened?.form === 'duties'" :outlet="opened.outlet" :permit="data.permitNo" @saved="saved" @cancel="close" />
        <MonitorEdit v-else-if="opened?.form === 'monitor'" :source="data" :monitor="opened.monitor" @saved="saved" @cancel="close" />
      </FormDrawer>
    </template>
  </LoadState>
</template>

<style scoped>
.file { display: flex; flex-direction: column; gap: var(--gap-3); min-width: 0; }
.head { padding-bottom: 0; }
.past { border-color: #e3d3a6; background: #fdf8ec; }
.top { display: flex; justify-content: space-between; gap: var(--gap-3); flex-wrap: wrap; }
h1 { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-2); overflow-wrap: anywhere; }
.sub { display: flex; flex-wrap: wrap; color: var(--ink-2); }
.sub span + span::before { content: '•'; margin: 0 var(--gap-2); }
.sisters { display: flex; flex-wrap: wrap; gap: 0 var(--gap-3); color: var(--ink-2); }
.acts { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-2); }
.acts :deep(.el-button + .el-button) { margin-left: 0; }
.then { color: var(--near-text); }
.time { display: flex; align-items: flex-end; gap: var(--gap-4); margin-top: var(--gap-3); padding-top: var(--gap-3); border-top: 1px solid var(--line); }
.time .year { flex: 1; }
.switch { display: flex; flex: none; align-items: center; margin-bottom: 18px; }
.switch button {
  padding: 0 12px; border: 1px solid #cfd7d3; border-right: 0; border-radius: var(--radius) 0 0 var(--radius); background: none; line-height: 30px;
  cursor: pointer;
}
.switch button[aria-pressed=true] { background: var(--accent); color: #fff; font-weight: 600; }
.switch :deep(.el-date-editor) { width: 128px; }
nav { display: flex; flex-wrap: wrap; gap: var(--gap-4); margin-top: var(--gap-2); }
nav button { padding: 6px 2px; border: 0; border-bottom: 2px solid transparent; background: none; cursor: pointer; color: var(--ink-2); }
nav [aria-current=true] { border-color: var(--accent); color: var(--accent); font-weight: 600; }
nav small { margin-left: 4px; color: var(--ink-3); }
.two { display: grid; grid-template-columns: minmax(0, 1fr) 372px; gap: var(--gap-3); align-items: start; }
.main { display: flex; flex-direction: column; gap: var(--gap-3); min-width: 0; }
.pair { display: grid; grid-template-columns: 1fr 1fr; gap: var(--gap-3); }
.pair > :only-child { grid-column: 1 / -1; }
h2 { margin-bottom: var(--gap-3); }
@media (max-width: 1100px) { .two { grid-template-columns: minmax(0, 1fr); } }
@media (max-width: 800px) { .pair { grid-template-columns: minmax(0, 1fr); } .time { flex-direction: column; align-items: stretch; } }
.ended { color: var(--overdue-text); font-weight: 600; }
</style>
