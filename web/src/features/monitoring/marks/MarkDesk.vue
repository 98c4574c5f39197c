<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRouter } from 'vue-router'
import { get } from '@/api/client'
import { useSession } from '@/frame/session'
import { usePage } from '@/frame/usePage'
import LoadState from '@/ui/LoadState.vue'
import SeriesChart from '@/ui/SeriesChart.vue'
import StateTag from '@/ui/StateTag.vue'
import { perform } from '@/ui/feedback'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { dateText, DAY, dayText, isoText, shortText, today, toMillis, unitText } from '@/ui/format'
import type { ChartBand, ChartSeries, LimitLine } from '@/ui/chart/series'
import { flagNote, type FactorSeries } from '@/features/monitoring/readings/series'
import PageTitle from '@/frame/PageTitle.vue'
import DayMarks from './DayMarks.vue'
import MarkForm from './MarkForm.vue'
import type { MarkView, OutletChoice } from './mark'

/** One outlet's day with its values, gaps and marks. A period dragged out on the chart becomes a mark. */
const page = usePage()
const router = useRouter()
const choices = ref<OutletChoice[]>([])
const outlet = ref<string | undefined>(page.route.query.outlet as string | undefined)
const day = ref<string>((page.route.query.day as string | undefined) ?? today())
const kind = ref<'minute' | 'hour'>('minute')
const shownFactor = ref<string>()
const stretch = ref<[number, number]>()
const hourOnlyDays = new Set<string>()
const editedMark = ref<MarkView>()

const from = computed(() => toMillis(day.value))
const desk = useLoad(async () => (outlet.value ? get('/api/marks/desk', { outletId: outlet.value, day: day.value }) : undefined), false)
const series = useLoad(
  async () =>
    outlet.value
      ? get('/api/readings/series', { outlet: outlet.value, kind: kind.value, value: 'judged', from: isoText(from.value), to: isoText(from.value + DAY) })
      : undefined,
  false,
)

const session = useSession()
const unsignedCount = useLoad(async () => (session.may('answerOrders') ? (await get('/api/submissions', { state: 'waiting', size: 1 })).total : 0))
useLive('submissions', () => void unsignedCount.reload())
/** Resets the form after each submitted mark, including a mark whose times were typed. */
const sentCount = ref(0)

async function searchOutlets(q: string) {
  choices.value = (await perform(() => get('/api/marks/outlets', { q }))) ?? []
  outlet.value ??= choices.value[0]?.outletId
}
async function reload() {
  await Promise.all([desk.reload(), series.reload()])
  const requestedMark = desk.data.value?.marks.find(mark => mark.id === page.route.query.change)
  if (requestedMark && requestedMark.acts.includes('change')) editMark(requestedMark)
}
watch([outlet, day], () => { clearSelection(); void reload() })
watch(kind, () => void series.reload())
// Switches to hourly values if the logger sends only those, or if its minute values are no longer stored.
watch(series.data, now => {
  const dayKey = `${outlet.value} ${day.value}`
  if (!now || kind.value !== 'minute' || hourOnlyDays.has(dayKey) || now.factors.some(one => one.points.some(point => point.value !== null))) return
  hourOnlyDays.add(dayKey)
  kind.value = 'hour'
})
void searchOutlets('').then(reload)
useLive('marks', () => void desk.reload())
useLive('readings', () => { if (day.value === today()) void series.reload() })

const factors = computed(() => series.data.value?.factors ?? [])
watch(factors, all => {
  if (!all.some(one => one.code === shownFactor.value)) shownFactor.value = (all.find(one => one.limits.length > 0) ?? all[0])?.code
})
const charts = computed(() => [shownFactor.value, ...contextFactors.value].flatMap(code => factors.value.find(one => one.code === code) ?? []))
// The factors that distinguish a stop from operation are charted below: oxygen, furnace, flow.
const contextFactors = computed(() =>
  ['a01901', 'a19001', 'a00000', 'w00000'].filter(code => code !== shownFactor.value && factors.value.some(one => one.code === code)).slice(0, 2),
)

// The line is broken where data is missing.
const lineOf = (one: FactorSeries): ChartSeries[] => [
  {
    key: one.code,
    name: one.name,
    unit: unitText(one.unit),
    points: [
      ...one.points.map(
        point => [toMillis(point.at), point.valid ? point.value : null, flagNote(point) ?? null] as const,
      ),
      ...one.gaps.filter(gap => gap.kind === 'missing').map(gap => [toMillis(gap.from), null, null] as const),
    ].sort((a, b) => a[0] - b[0]),
  },
]
const limitsOf = (one: FactorSeries): LimitLine[] => one.limits.flatMap(limit => (limit.upper !== null ? [{ value: limit.upper, label: limit.period }] : []))
const activeMarks = computed(() => (desk.data.value?.marks ?? []).filter(mark => mark.state === 'standing' || mark.state === 'waiting'))
const bandsOf = (one: FactorSeries): ChartBand[] => [
  ...one.gaps
    .slice(0, 200)
    .map(gap => ({ from: toMillis(gap.from), to: toMillis(gap.until), kind: gap.kind, label: gap.kind === 'invalid' ? `无效·${gap.word}` : gap.word })),
  ...activeMarks.value
    .filter(mark => mark.factors.length === 0 || mark.factors.includes(one.code))
    .map(mark => ({
      from: Math.max(from.value, toMillis(mark.fromAt)), to: Math.min(from.value + DAY, toMillis(mark.toAt)), kind: 'mark' as const,
      label: mark.state === 'waiting' ? `${mark.name}（待审核）` : mark.name,
    })),
  ...(stretch.value && !editedMark.value ? [{ from: stretch.value[0], to: stretch.value[1], kind: 'mark' as const, label: '新标记' }] : []),
]

// Dragging is imprecise, so times snap to five minutes, the step of the data, or to half an hour for hourly data.
const snap = (at: number) => { const step = kind.value === 'minute' ? 300_000 : 1_800_000; return Math.round(at / step) * step }
const wholeDay = computed(() => [from.value, from.value + DAY] as const)
function selectStretch(begin: number, end: number) {
  editedMark.value = undefined
  const latest = toMillis(desk.data.value?.latestAt ?? Date.now())
  stretch.value = [Math.max(from.value, snap(begin)), Math.min(from.value + DAY, latest, snap(end))]
}
function editMark(mark: MarkView) {
  editedMark.value = mark
  stretch.value = [toMillis(mark.fromAt), toMillis(mark.toAt)]
}
function clearSelection() {
  stretch.value = undefined
  editedMark.value = undefined
}
function step(days: number) { day.value = dateText(from.value + days * DAY) }
async function onDone() {
  sentCount.value++
  clearSelection()
  if (page.route.query.change) await router.replace(`/marks/desk?outlet=${outlet.value}&day=${day.value}`)
  await reload()
}
</script>

<template>
  <section class="page">
    <header class="head in-row-wide gap-below">
      <PageTitle />
      <el-select v-model="outlet" filterable remote :remote-method="searchOutlets" placeholder="企业、排放口或 MN" aria-label="排放口" class="choose">
        <el-option v-for="one in choices" :key="one.outletId" :value="one.outletId" :label="`${one.enterprise} · ${one.outlet}`" />
      </el-select>
      <el-button aria-label="前一天" @click="step(-1)">前一天</el-button>
      <span class="day"><el-date-picker v-model="day" type="date" value-format="YYYY-MM-DD" :clearable="false" aria-label="日期" /></span>
      <el-button aria-label="后一天" :disabled="day >= today()" @click="step(1)">后一天</el-button>
      <el-radio-group v-model="kind" aria-label="周期">
        <el-radio-button value="minute">分钟</el-radio-button>
        <el-radio-button value="hour">小时</el-radio-button>
      </el-radio-group>
    </header>
    <p v-if="!outlet" class="quiet">请选择排放口，在当日曲线上拖选时段进行标记。</p>
    <LoadState v-else :load="desk">
      <template #default="{ data }">
        <template v-if="data">
          <p class="quiet">
            {{ dayText(data.day) }}的数据，标记时限为{{ shortText(data.dueAt) }}。
            <StateTag v-if="data.late" word="已过时限，标记须经审核" tone="near" /> 依据（{{ data.industryName }}）：{{ data.ruleTitle }}，{{ data.ruleDocument }}。
          </p>
          <div class="work" :class="{ wide: !data.mayMark }">
            <div class="left">
              <div class="chips" role="group" aria-label="因子">
                <el-check-tag v-for="one in factors" :key="one.code" :checked="shownFactor === one.code"
                  @change="shownFactor = one.code">{{ one.name }}</el-check-tag>
              </div>
              <p v-if="series.data.value && factors.length === 0" class="quiet">当日暂无{{ kind === 'minute' ? '分钟' : '小时' }}数据；可直接在右侧填写起止时间。</p>
              <article v-for="(one, at) in charts" :key="one.code" class="chart outlined">
                <h2>
                  {{ one.name }} <span class="quiet">{{ unitText(one.unit) }}</span><span v-if="at === 0 && data.mayMark" class="quiet tip">在曲线上按住左键拖选时段</span>
                </h2>
                <SeriesChart :series="lineOf(one)" :limits="limitsOf(one)" :bands="bandsOf(one)" :height="at === 0 ? 250 : 150"
                  :selectable="data.mayMark" :range="wholeDay" @select="selectStretch" />
              </article>
            </div>
            <MarkForm v-if="data.mayMark" :key="sentCount" :desk="data" :stretch="stretch" :changing="editedMark" @done="onDone" @clear="clearSelection" />
          </div>
          <RouterLink v-if="unsignedCount.data.value" to="/submissions">{{ unsignedCount.data.value }} 件填报待企业负责人签署；其中的标记签署后在下方列出 ›</RouterLink>
          <DayMarks :marks="data.marks" @change="editMark" @done="onDone" />
        </template>
      </template>
    </LoadState>
  </section>
</template>

<style scoped>
.page { padding: var(--gap-3) 0; }
h2 { margin: 0 0 4px; font-size: 14px; }
.choose { width: 360px; } .day { width: 140px; } .day :deep(.el-date-editor) { width: 100%; }
.quiet { color: var(--ink-2); margin: 0 0 var(--gap-2); font-weight: normal; } .tip { float: right; font-size: 12px; }
.work { display: grid; grid-template-columns: minmax(0, 1fr) 340px; gap: var(--gap-3); align-items: start; }
.work.wide { grid-template-columns: minmax(0, 1fr); }
.chips { display: flex; flex-wrap: wrap; gap: 8px; margin-bottom: var(--gap-2); }
.chart { padding: var(--gap-2) var(--gap-3); margin-bottom: var(--gap-2); }
@media (max-width: 1000px) { .work { grid-template-columns: minmax(0, 1fr); } }
</style>
