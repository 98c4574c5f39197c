<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import type { ChartBand, ChartSeries } from '@/ui/chart/series'
import LoadState from '@/ui/LoadState.vue'
import SeriesChart from '@/ui/SeriesChart.vue'
import { useLoad } from '@/ui/useLoad'
import { dateText, DAY, toMillis } from '@/ui/format'
import { curveOf } from '../sites/course'

/** The station's hourly values around the suspect hours, and the neighbouring stations' daily median where the station deviates widely. */
const props = defineProps<{ file: Schemas['ShowSuspectsView'], from: string, to: string }>()
const [HOUR, MOST_DAYS] = [DAY / 24, 360]
const startOf = (day: string) => toMillis(`${day}T00:00:00+08:00`)
const startMillis = computed(() => Math.max(startOf(props.from) - 2 * DAY, startOf(props.to) - MOST_DAYS * DAY))
const load = useLoad(() =>
  get(`/api/sites/${props.file.matter.siteId}/values`, { period: 'hour', from: dateText(startMillis.value), to: dateText(startOf(props.to) + DAY) }))
watch(() => `${props.from} ${props.to} ${props.file.matter.hours}`, () => void load.reload())

const chosenCode = ref<string>()
const showsAllFactors = computed(() => props.file.matter.cause === 'inverted')
const factor = computed(() => props.file.factors.find(one => one.code === chosenCode.value) ?? props.file.factors[0])
const hours = computed(() => props.file.days.filter(({ day }) => startOf(day) >= startMillis.value && day <= props.to).flatMap(({ day, suspects }) =>
  suspects.filter(one => one.code === factor.value?.code).flatMap(one => one.hours.map(hour => ({ at: startOf(day) + hour * HOUR, around: one.around })))))

const chart = computed(() => {
  const course = load.data.value
  const shownFactors = showsAllFactors.value ? props.file.factors : [factor.value]
  const curves = course?.factors.filter(one => shownFactors.some(each => each?.code === one.code)).map(one => curveOf(course, one)) ?? []
  const marks: ChartBand[] = []
  const points: [number, number | null][] = []
  for (const { at, around } of hours.value) {
    const last = marks[marks.length - 1]
    if (last?.to === at) last.to += HOUR
    else {
      marks.push({ from: at, to: at + HOUR, kind: 'mark', label: '待核实' })
      if (last) points.push([last.to, null])
    }
    points.push([at, around ?? null])
  }
  const series: ChartSeries[] = curves.flatMap(one => one.series)
  if (points.some(([, value]) => value !== null))
    series.push({ key: 'around', name: '周边站点日评价值的中位数', unit: factor.value?.unit, points, reckoned: true })
  return { series, bands: [...curves[0]?.bands ?? [], ...marks] }
})
</script>

<template>
  <el-radio-group v-if="!showsAllFactors && file.factors.length > 1" :model-value="factor?.code" size="small" aria-label="曲线的因子"
    @change="code => { chosenCode = String(code) }">
    <el-radio-button v-for="one in file.factors" :key="one.code" :value="one.code">{{ one.name }}</el-radio-button>
  </el-radio-group>
  <LoadState :load="load"><SeriesChart v-bind="chart" :height="280" /></LoadState>
  <p v-if="hours.length" class="hint">蓝色为待核实的小时。改选日期，可放大曲线，仅核实部分日期。</p>
  <p v-if="startMillis > startOf(from)" class="hint">曲线仅显示最后 {{ MOST_DAYS }} 天；更早的数据请在下方改选日期。</p>
</template>
