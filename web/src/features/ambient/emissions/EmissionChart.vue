<script setup lang="ts">
import { BarChart, LineChart } from 'echarts/charts'
import { GridComponent, LegendComponent, TooltipComponent } from 'echarts/components'
import { use } from 'echarts/core'
import { CanvasRenderer } from 'echarts/renderers'
import { ref, watch } from 'vue'
import type { Answer } from '@/api/served'
import { useChart } from '@/ui/chart/useChart'
import { numberText } from '@/ui/format'

use([BarChart, LineChart, GridComponent, LegendComponent, TooltipComponent, CanvasRenderer])

/** Emissions, concentration and weather one below the other: on one pair of axes, their scales could be chosen to show anything. */
type EmissionData = Answer<'/api/emissions'>
const props = defineProps<{ found: EmissionData, lines: EmissionData['counties'] }>()
const colours = ['#1f6f5c', '#2f6fb7', '#b5651d', '#7a5ba8', '#4c8c9b', '#8a8f3c', '#a9b3ae']
const MAX_NAMED = 6

function buildOptions() {
  const { months, measured, weather } = props.found
  const rest = props.lines.slice(MAX_NAMED)
  const others = months.map((_, at) => (rest.some(one => one.months[at] !== null) ? rest.reduce((sum, one) => sum + (one.months[at] ?? 0), 0) : null))
  const bars = [...props.lines.slice(0, MAX_NAMED), ...rest.length ? [{ name: rest.length > 1 ? '其他' : rest[0]!.name, months: others }] : []]
  const curves = [measured, weather[0]!]
  const names = ['排放量（吨）', ...curves.map(one => `${one.name}（${one.unit}）`)]
  return {
    animation: false,
    legend: { top: 0, type: 'scroll', data: bars.map(one => one.name) },
    tooltip: {
      trigger: 'axis', renderMode: 'richText', confine: true,
      valueFormatter: (value?: number) => (typeof value === 'number' ? numberText(value, 3) : '无数据'),
    },
    grid: [[56, 140], [250, 60], [348, 46]].map(([top, height]) => ({ top, height, left: 52, right: 12, outerBoundsMode: 'none' })),
    xAxis: names.map((_, gridIndex) => ({
      gridIndex, type: 'category', data: months.map(one => `${Number(one.period.slice(5))}月`),
      // The label gives the number of days, because a low bar may cover only a few days.
      axisLabel: { show: gridIndex !== 1, formatter: (name: string, at: number) => (gridIndex ? name : months[at]!.days ? `计${months[at]!.days}天` : '') },
    })),
    yAxis: names.map((name, gridIndex) => ({ gridIndex, name, splitNumber: gridIndex ? 2 : 4, nameGap: 10, nameTextStyle: { align: 'left' } })),
    series: [
      ...bars.map((one, at) => ({ type: 'bar', stack: 'all', name: one.name, data: one.months, color: colours[at], barMaxWidth: 36 })),
      ...curves.map(({ code }, at) => ({
        type: 'line', name: names[at + 1], xAxisIndex: at + 1, yAxisIndex: at + 1, color: at ? '#8b948f' : '#1c2421',
        data: months.map(one => one.values[code] ?? null),
      })),
    ],
  }
}

const box = ref<HTMLElement>()
const chart = useChart(box, draw)
function draw() {
  chart.value?.setOption(buildOptions(), { notMerge: true })
}
watch(() => [props.found, props.lines], draw)
</script>

<template>
  <div ref="box" class="chart" role="img" aria-label="各月排放量、浓度和条件；数值见下表" />
</template>

<style scoped>
.chart { height: 422px; }
</style>
