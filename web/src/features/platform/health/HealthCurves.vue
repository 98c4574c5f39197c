<script setup lang="ts">
import { computed, ref } from 'vue'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import LoadState from '@/ui/LoadState.vue'
import SeriesChart from '@/ui/SeriesChart.vue'
import { lineColour, type ChartSeries } from '@/ui/chart/series'
import { useFollowingLoad } from '@/ui/useLoad'
import { toMillis } from '@/ui/format'
import { useAgain } from './again'

/** Charts of the programs' own metrics: one chart per measure, with one line per program that reports it. */
type Point = Schemas['ReadCurvesPoint']
interface Measure { name: string, unit: string, of: (point: Point) => number | null, digits?: number }

const MINUTE = 60_000
const spans = [{ label: '3 小时', value: 3 }, { label: '24 小时', value: 24 }, { label: '7 天', value: 168 }]
const measures: Measure[] = [
  { name: '收到报文', unit: '条/分钟', of: point => point.packets },
  { name: '最慢应答', unit: '毫秒', of: point => point.answerMillis },
  { name: '待入库积压', unit: '批', of: point => point.backlog },
  { name: '磁盘剩余', unit: 'GB', of: point => point.freeBytes / 2 ** 30, digits: 1 },
  { name: '内存', unit: 'MB', of: point => point.memoryBytes / 2 ** 20 },
  { name: '处理器', unit: '%', of: point => point.cpu },
  { name: '数据库应答', unit: '毫秒', of: point => point.storeMillis, digits: 1 },
]

const hours = ref(3)
const load = useFollowingLoad(() => get('/api/system-health/curves', { hours: hours.value }))
useAgain(60, load.reload)

/** The line is broken where its program reported nothing. */
function pointsOf(points: readonly Point[], { of, digits = 0 }: Measure, step: number): ChartSeries['points'] {
  return points.flatMap((point, index): [number, number | null][] => {
    const [at, value] = [toMillis(point.at), of(point)]
    const chartPoint: [number, number | null] = [at, value === null ? null : Number(value.toFixed(digits))]
    return index > 0 && at - toMillis(points[index - 1]!.at) > 2 * step + MINUTE ? [[at - step, null], chartPoint] : [chartPoint]
  })
}

const charts = computed(() => {
  const { programs = [], stepMinutes = 1 } = load.data.value ?? {}
  // Every program gets a series in every chart, so that it keeps the same colour.
  const seriesOf = (measure: Measure) => programs.map(({ id, name, points }) => ({
    key: id, name, unit: measure.unit, points: points.some(point => measure.of(point) !== null) ? pointsOf(points, measure, stepMinutes * MINUTE) : [],
  }))
  return measures.map(measure => ({ name: measure.name, series: seriesOf(measure) })).filter(chart => chart.series.some(one => one.points.length > 0))
})
const range = computed(() => load.data.value && [toMillis(load.data.value.from), toMillis(load.data.value.until)] as const)
</script>

<template>
  <section class="card">
    <header class="in-row to-ends gap-below">
      <h2>运行曲线</h2>
      <el-radio-group v-model="hours" size="small" aria-label="时间范围">
        <el-radio-button v-for="span in spans" :key="span.value" :value="span.value">{{ span.label }}</el-radio-button>
      </el-radio-group>
    </header>
    <LoadState :load="load">
      <template #default="{ data }">
        <ul v-if="charts.length && data.programs.length > 1" class="legend" aria-label="图例">
          <li v-for="(program, place) in data.programs" :key="program.id"><i :style="{ background: lineColour(place) }" />{{ program.name }}</li>
        </ul>
        <div v-if="charts.length" class="charts">
          <figure v-for="chart in charts" :key="chart.name">
            <figcaption>{{ chart.name }}</figcaption>
            <SeriesChart :series="chart.series" :range="range" :height="150" :label="`曲线图：${chart.name}`" />
          </figure>
        </div>
        <p v-else class="hint">该时段无记录。每个程序每分钟记录一次，保存七天。</p>
      </template>
    </LoadState>
  </section>
</template>

<style scoped>
.legend { display: flex; flex-wrap: wrap; gap: 2px var(--gap-3); margin: 0 0 var(--gap-3); padding: 0; list-style: none; color: var(--ink-2); }
.legend i { display: inline-block; width: 18px; height: 3px; margin-right: 6px; vertical-align: middle; }
.charts { display: grid; grid-template-columns: repeat(auto-fill, minmax(280px, 1fr)); gap: var(--gap-3); }
figure { min-width: 0; } figcaption { font-weight: 600; }
</style>
