<script setup lang="ts">
import { computed, watch } from 'vue'
import { get } from '@/api/client'
import LoadState from '@/ui/LoadState.vue'
import SeriesChart from '@/ui/SeriesChart.vue'
import type { ChartSeries } from '@/ui/chart/series'
import { useLoad } from '@/ui/useLoad'
import { DAY, dateText, dayName, toMillis } from '@/ui/format'
import AirCalendar from './AirCalendar.vue'
import GradeChip from './GradeChip.vue'
import GradeLegend from './GradeLegend.vue'
import { figure, type AirYear } from './quality'
import { useAsked } from './useAsked'

/** The calendar of a year, its curve, and the hours of the chosen day. */
const props = defineProps<{ year: AirYear, where: { division?: string, siteId?: string } }>()
const { asked } = useAsked()
const [pickedDay, code] = [asked('day'), asked('factor', 'index')]
const day = computed({ get: () => pickedDay.value || props.year.days[props.year.days.length - 1]!.day, set: date => { pickedDay.value = date } })
const hours = useLoad(() => get('/api/air/hours', { ...props.where, day: day.value }))
watch([day, () => props.year], () => void hours.reload())

type Air = AirYear['days'][number]['air']
const HOUR = DAY / 24
const startOf = (date: string) => toMillis(`${date}T00:00:00+08:00`)
const factor = computed(() => props.year.factors.find(one => one.code === code.value))
const valueOf = (air?: Air) => (factor.value ? air?.values[code.value] : air?.index) ?? null
const toSeries = (points: ChartSeries['points']) => ({ key: 'value', name: factor.value?.name ?? 'AQI', unit: factor.value?.unit, points })
const airByDay = computed(() => new Map(props.year.days.map(one => [one.day, one.air])))
const dayAir = computed(() => airByDay.value.get(day.value))

const curve = computed((): ChartSeries[] => {
  const first = startOf(props.year.days[0]!.day)
  const times = Array.from({ length: (startOf(props.year.until) - first) / DAY + 1 }, (_, later) => first + later * DAY)
  const limitAt = (at: number) => props.year.versions.filter(one => startOf(one.from) <= at).pop()?.dayLimits[code.value] ?? null
  const limit = { key: 'limit', name: '二级日限值', unit: factor.value?.unit, points: times.map(at => [at, limitAt(at)] as const) }
  return [toSeries(times.map(at => [at, valueOf(airByDay.value.get(dateText(at)))])), ...factor.value ? [limit] : []]
})
// Days under an earlier version of the standard get a background band in the chart.
const earlierBands = computed(() => props.year.versions.slice(0, -1).map(one => ({
  kind: 'mark' as const, from: startOf(one.from), to: startOf(one.to) + DAY, label: factor.value ? one.standard : one.index,
})))
const toHourSeries = (found: readonly { until: string, air: Air }[]) =>
  [toSeries(Array.from({ length: 24 }, (_, hour) => startOf(day.value) + (hour + 1) * HOUR)
  .map(at => [at, valueOf(found.find(one => toMillis(one.until) === at)?.air)]))]
</script>

<template>
  <section class="card">
    <header><h2>{{ year.name }}{{ year.whole.name }}每日 AQI</h2><GradeLegend :grades="year.grades" :counts="year.whole.gradeDays" /></header>
    <AirCalendar v-model="day" :year="year" />
  </section>
  <section class="card">
    <header>
      <h2>曲线</h2>
      <el-radio-group v-model="code" size="small" aria-label="指标">
        <el-radio-button value="index">AQI</el-radio-button>
        <el-radio-button v-for="one in year.factors" :key="one.code" :value="one.code">{{ one.name }}</el-radio-button>
      </el-radio-group>
    </header>
    <div class="curves">
      <div>
        <h3>全年逐日</h3>
        <SeriesChart :series="curve" :bands="earlierBands" :height="250" />
        <p class="hint">
          <span v-for="one in year.versions" :key="one.from">{{ dayName(one.from) }}至{{ dayName(one.to) }}按 {{ one.index }}、{{ one.standard }}。</span>
          {{ year.versions.length > 1 ? '标准修订前后的指数不能直接比较。' : '' }}臭氧取日最大8小时平均；断开处无有效数据。
        </p>
      </div>
      <div>
        <h3>{{ dayName(day) }}逐小时 <GradeChip :grade="dayAir?.grade">{{ dayAir?.grade ? `${dayAir.index} ${dayAir.grade.name}` : '无日指数' }}</GradeChip></h3>
        <LoadState v-slot="{ data }" :load="hours"><SeriesChart :series="toHourSeries(data)" :height="250" /></LoadState>
        <p v-if="dayAir" class="hint">当日：{{ year.factors.map(one => `${one.name} ${figure(dayAir?.values[one.code])}`).join('，') }}</p>
      </div>
    </div>
  </section>
</template>

<style scoped>
.curves { display: grid; grid-template-columns: minmax(0, 2fr) minmax(0, 1fr); gap: var(--gap-4); }
h3 .grade { font-size: 12px; font-weight: 400; }
@media (max-width: 1000px) { .curves { grid-template-columns: minmax(0, 1fr); } }
</style>
