<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRouter } from 'vue-router'
import { download, get } from '@/api/client'
import PageTitle from '@/frame/PageTitle.vue'
import { usePage } from '@/frame/usePage'
import PlotStack from '@/ui/chart/PlotStack.vue'
import { colourOf } from '@/ui/chart/plots'
import LoadState from '@/ui/LoadState.vue'
import EmptyState from '@/ui/EmptyState.vue'
import { copyText } from '@/ui/copyText'
import { perform } from '@/ui/feedback'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { fullText, isoText, plainText, stretchText, toMillis } from '@/ui/format'
import MeanNotes from './MeanNotes.vue'
import MonthWindow from './MonthWindow.vue'
import ReadingRows from './ReadingRows.vue'
import StretchPanel from './StretchPanel.vue'
import { lanesOf, namesOf, plotsOf } from './draw'
import { kinds, type Kind, type OutletSeries, type SourceChoice } from './series'
import { periods, readView, spanOf, writeView, type View } from './view'

/** Charts several outlets and factors over any period on one time axis, to show what happened, where and since when. */
const page = usePage()
const router = useRouter()
const view = computed(() => readView(page.route.query))
const updateView = (change: Partial<View>) => router.replace({ path: page.route.path, query: writeView({ ...view.value, ...change }) })

const requestKey = computed(() => JSON.stringify({ ...view.value, factors: [], selection: undefined, percent: false, rows: false }))
const load = useLoad(async () => {
  const { outlets, monitor, kind, value } = view.value
  const [from, until] = spanOf(view.value, Date.now())
  const query = { kind, value, from: isoText(from), to: isoText(until), points: 1500 }
  if (outlets.length > 0) return { from, until, series: await get('/api/readings/together', { outlets: outlets.join(','), ...query }) as OutletSeries[] }
  if (!monitor) return { from, until, series: [] }
  const series = await get('/api/readings/series', { monitor, ...query })
  return { from, until, series: [{ outletId: '', enterpriseId: '', enterprise: series.title, outlet: '', series }] }
}, false)
watch(requestKey, () => void load.reload())
useLive('readings', () => { if (view.value.hours) void load.reload() }, 5_000)

// If the URL names no outlet, the page starts with the outlet that most needs attention.
async function loadInitialView() {
  if (view.value.outlets.length === 0 && !view.value.monitor) {
    const worst = (await perform(() => get('/api/readings/latest', { size: 1 })))?.items[0]
    if (worst) { await updateView({ outlets: [worst.id] }); return }
  }
  await load.reload()
}
void loadInitialView()

const series = computed(() => load.data.value?.series ?? [])
const factors = computed(() => {
  const factorsByCode = new Map<string, { code: string, name: string, limited: boolean }>()
  for (const one of series.value) for (const { code, name, limits, points } of one.series.factors)
    if (points.length > 0) factorsByCode.set(code, { code, name, limited: limits.length > 0 || factorsByCode.get(code)?.limited === true })
  return [...factorsByCode.values()].sort((a, b) => Number(b.limited) - Number(a.limited))
})
/** The default factors until the user chooses: the two nearest to their limits, then those that distinguish a stop from operation. */
const defaultCodes = computed(() => {
  const shareOf = (code: string) => Math.max(...series.value.flatMap(one => one.series.factors.filter(each => each.code === code).map(factor => {
    const limit = factor.limits.find(each => each.binding && each.upper !== null && each.lower === null)?.upper
    return limit ? Math.max(0, ...factor.points.map(point => point.value ?? 0)) / limit : -1
  })))
  const limited = factors.value.filter(one => one.limited).sort((a, b) => shareOf(b.code) - shareOf(a.code)).slice(0, 2)
  return [...limited, ...factors.value.filter(one => one.code === 'a19001' || one.code === 'w00000')].map(one => one.code)
})
const shownCodes = computed(() =>
  [view.value.factors, defaultCodes.value, factors.value.slice(0, 3).map(one => one.code)].find(codes => codes.length > 0) ?? [])
const toggleFactor = (code: string) =>
  updateView({ factors: shownCodes.value.includes(code) ? shownCodes.value.filter(one => one !== code) : [...shownCodes.value, code] })

const plots = computed(() => {
  const basePlots = plotsOf(series.value, shownCodes.value, view.value.kind, view.value.percent, view.value.value)
  return basePlots.map(plot => ({ ...plot, lines: [...plot.lines, ...computedLinesOf(plot.key)] }))
})
const lanes = computed(() => lanesOf(series.value, shownCodes.value))
const names = computed(() => namesOf(series.value))

const means = useLoad(async () => (view.value.means && view.value.outlets.length === 1 && view.value.kind !== 'realtime'
  ? get('/api/means', { outlet: view.value.outlets[0]!, kind: view.value.kind, from: isoText(load.data.value!.from), to: isoText(load.data.value!.until) })
  : undefined), false)
watch(() => [view.value.means, load.data.value], () => { if (load.data.value) void means.reload() })
const computedLinesOf = (code: string) => {
  const factor = view.value.percent ? undefined : means.data.value?.factors.find(one => one.code === code)
  const points = factor?.points.map(point => [toMillis(point.at), point.valid ? point.converted ?? point.value : null] as const) ?? []
  return points.length ? [{ key: 'made', name: '计算值', colour: '#7a5ba8', step: 3_600_000, points, made: true }] : []
}

const choices = ref<SourceChoice[]>([])
const searchOutlets = async (q: string) => { choices.value = (await perform(() => get('/api/readings/sources', { q }))) ?? [] }
function addOutlet(id: string) {
  if (!view.value.outlets.includes(id)) void updateView({ outlets: [...view.value.outlets, id], monitor: '' })
}
const range = computed({
  get: () => (load.data.value && !view.value.hours ? [fullText(load.data.value.from), fullText(load.data.value.until)] as [string, string] : undefined),
  set: chosen => {
    void updateView({ selection: undefined, ...chosen ? { hours: 0, from: toMillis(chosen[0]), until: toMillis(chosen[1]) } : { hours: 168 } })
  },
})
const zoom = (from: number, until: number) => updateView({ hours: 0, from, until, selection: undefined })
const tableIndex = ref(0)
const rowsQuery = computed(() => {
  const one = series.value[Math.min(tableIndex.value, series.value.length - 1)]
  if (!one || !load.data.value) return undefined
  return {
    outlet: one.outletId || undefined, monitor: one.outletId ? undefined : view.value.monitor, kind: view.value.kind,
    from: isoText(load.data.value.from), to: isoText(load.data.value.until),
  }
})
const exportRows = (format: 'xlsx' | 'csv') =>
  perform(async () => { if (rowsQuery.value) await download('/api/readings/export', { ...rowsQuery.value, format }) })
const copyUrl = () => copyText(location.href, '已复制此视图的网址')
</script>

<template>
  <section class="charts">
    <header class="head">
      <PageTitle />
      <div class="switch" role="group" aria-label="时段">
        <button v-for="one in periods" :key="one.hours" type="button" :aria-pressed="view.hours === one.hours"
          @click="updateView({ hours: one.hours, selection: undefined })">{{
          one.word }}</button>
      </div>
      <el-date-picker v-model="range" type="datetimerange" value-format="YYYY-MM-DD HH:mm:ss" format="YYYY-MM-DD HH:mm"
        start-placeholder="开始" end-placeholder="结束"
        range-separator="–" aria-label="起止时间" class="range" />
      <el-button v-if="!view.hours" @click="updateView({ hours: 168, selection: undefined })">还原时段</el-button>
      <div class="switch" role="group" aria-label="周期">
        <button v-for="one in kinds" :key="one.key" type="button" :aria-pressed="view.kind === one.key"
          @click="updateView({ kind: one.key as Kind })">{{ one.word }}</button>
      </div>
      <div class="switch" role="group" aria-label="纵轴">
        <button type="button" :aria-pressed="!view.percent" @click="updateView({ percent: false })">浓度</button>
        <button type="button" :aria-pressed="view.percent" @click="updateView({ percent: true })">占限值 %</button>
      </div>
      <span class="grow" />
      <div class="switch" role="group" aria-label="显示方式">
        <button type="button" :aria-pressed="!view.rows" @click="updateView({ rows: false })">曲线</button>
        <button type="button" :aria-pressed="view.rows" @click="updateView({ rows: true })">数据</button>
      </div>
      <el-button @click="copyUrl">复制网址</el-button>
      <el-dropdown trigger="click" @command="exportRows">
        <el-button :disabled="!rowsQuery">导出</el-button>
        <template #dropdown><el-dropdown-menu><el-dropdown-item command="xlsx">Excel</el-dropdown-item><el-dropdown-item
          command="csv">纯文本表格</el-dropdown-item></el-dropdown-menu></template>
      </el-dropdown>
    </header>
    <div class="chips">
      <span v-for="(one, at) in series" :key="one.outletId" class="chip outlined" :title="`${one.enterprise} ${one.outlet}`">
        <i :style="{ background: colourOf(at) }" />{{ plainText(one.enterprise.replace(/(股份|集团)?有限(责任)?公司$/, '')) }} <small>{{ plainText(one.outlet) }}</small>
        <button v-if="one.outletId" type="button" :aria-label="`移除${one.enterprise} ${one.outlet}`"
          @click="updateView({ outlets: view.outlets.filter(id => id !== one.outletId) })">×</button>
      </span>
      <el-select :model-value="undefined" filterable remote :remote-method="searchOutlets" placeholder="＋ 添加排放口" aria-label="添加排放口" class="add"
        @visible-change="(open: boolean) => { if (open) searchOutlets('') }" @change="addOutlet">
        <el-option v-for="one in choices" :key="one.outletId + one.monitorId" :value="one.outletId" :label="`${one.enterprise} · ${one.outlet}`" />
      </el-select>
      <span class="grow" />
      <button v-for="one in factors" :key="one.code" type="button" class="factor" :aria-pressed="shownCodes.includes(one.code)"
        @click="toggleFactor(one.code)">{{ one.name }}</button>
    </div>
    <LoadState :load="load" :rows="14">
      <template #default="{ data }">
        <EmptyState v-if="data.series.length === 0" class="card" kind="empty" title="选择一个排放口" detail="请在上方添加一个或多个排放口，在同一图中比较；每个因子一幅，时间轴相同。" />
        <div v-else-if="view.rows" class="card table">
          <div v-if="data.series.length > 1" class="switch tabs" role="group" aria-label="排放口">
            <button v-for="(one, at) in data.series" :key="one.outletId" type="button" :aria-pressed="tableIndex === at"
              @click="tableIndex = at">{{ names[at] }}</button>
          </div>
          <el-checkbox v-if="view.outlets.length === 1 && view.kind !== 'realtime'" :model-value="view.means" label="计算值"
            @change="on => updateView({ means: Boolean(on) })" />
          <template v-if="view.means && means.data.value">
            <div v-for="one in means.data.value.factors.filter(each => shownCodes.includes(each.code))" :key="one.code">
              <h2>{{ one.name }}</h2><MeanNotes :points="one.points" :count-of="means.data.value.countOf" :unit="one.unit" />
            </div>
          </template>
          <ReadingRows v-if="rowsQuery" :question="rowsQuery" />
        </div>
        <div v-else class="both">
          <div class="card plots">
            <EmptyState v-if="plots.length === 0" kind="nothing-found" :title="view.percent ? '所选因子无限值' : '该时段无数据'"
              :detail="view.percent ? '可改为查看浓度，或选择有限值的因子。' : '可更换周期或时段，或到“联网传输”查看设备是否在线。'" />
            <PlotStack v-else :plots="plots" :lanes="lanes" :from="data.from" :until="data.until" :selection="view.selection"
              @select="selection => updateView({ selection })" />
            <MonthWindow v-if="view.outlets[0] && plots[0] && view.kind !== 'day'" :outlet="view.outlets[0]" :factor="plots[0].key" :name="names[0] ?? ''"
              :from="data.from"
              :until="data.until" @pick="zoom" />
          </div>
          <StretchPanel :series="data.series" :plot="plots[0]" :names="names" :kind="view.kind" :from="view.selection?.[0] ?? data.from"
            :until="view.selection?.[1] ?? data.until" :chosen="Boolean(view.selection)" @zoom="zoom" @clear="updateView({ selection: undefined })" />
        </div>
        <p class="only-read">{{ stretchText(data.from, data.until) }}</p>
      </template>
    </LoadState>
  </section>
</template>

<style scoped>
.charts { display: flex; flex: none; flex-direction: column; gap: 10px; min-width: 0; height: calc(100vh - 122px); min-height: 520px; }
.head, .chips { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-2); }
h1 { margin-right: 2px; } h2 { font-size: 14px; }
.switch { display: flex; border: 1px solid #cfd7d3; border-radius: var(--radius); background: var(--surface); overflow: hidden; }
.switch button { padding: 0 10px; border: 0; border-left: 1px solid #cfd7d3; background: none; line-height: 28px; cursor: pointer; white-space: nowrap; }
.switch button:first-child { border-left: 0; }
.switch button[aria-pressed=true] { background: var(--accent); color: #fff; font-weight: 600; }
.switch :focus-visible { outline-offset: -3px; }
.head :deep(.range) { flex: none; width: 320px; }
.el-button + .el-button { margin-left: 0; }
.chip { display: inline-flex; align-items: center; gap: 6px; padding: 0 8px; line-height: 26px; white-space: nowrap; }
.chip i { width: 13px; height: 3px; border-radius: 1px; } .chip small { color: var(--ink-2); font-size: 12px; }
.chip button { padding: 0 2px; border: 0; background: none; color: var(--ink-2); font-size: 16px; cursor: pointer; }
.add { width: 180px; }
.factor { padding: 0 11px; border: 1px solid var(--line); border-radius: 13px; background: none; line-height: 24px; color: var(--ink-2); cursor: pointer; }
.factor[aria-pressed=true] { border-color: #9cc4b9; background: var(--accent-soft); color: var(--accent); font-weight: 600; }
.both { display: flex; flex: 1; gap: var(--gap-3); min-height: 0; }
.plots { display: flex; flex: 1; flex-direction: column; min-width: 0; padding: 8px 10px 8px 14px; }
.table { flex: 1; overflow: auto; } .tabs { width: fit-content; margin-bottom: var(--gap-2); }
@media (max-width: 1100px) { .charts { height: auto; } .both { flex-direction: column; } .plots { height: 620px; } }
</style>
