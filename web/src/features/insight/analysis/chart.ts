import type { EChartsCoreOption } from 'echarts/core'
import { numberText } from '@/ui/format'
import type { Analysed } from './question'

// The same colours as in the design tokens and the exported files. They are repeated here because a canvas cannot use a style sheet.
const colours = ['#1f6f5c', '#2f6fb7', '#b5651d', '#7a5ba8', '#4c8c9b', '#8a8f3c', '#b04a6e', '#55605b']
const [ink, quiet, line, earlier] = ['#1c2421', '#55605b', '#e3e8e5', '#b9c2bd']

const abbreviate = (value: number) => (Math.abs(value) >= 10_000 ? `${numberText(value / 10_000, 1)}万` : numberText(value, 1))

/** Builds a bar, line or pie chart of an answer. A missing value leaves a gap, and a period with incomplete data is drawn pale. */
export function chartOf({ shape, plot, by, measures, rows }: Analysed): EChartsCoreOption {
  const [isTimeAxis, unit] = [by[0]!.period, measures[0]!.unit]
  const oneYear = new Set(plot.categories.map(one => one.name.slice(0, 5))).size === 1
  const names = plot.categories.map(one => (isTimeAxis && oneYear && one.name.length > 5 ? one.name.slice(5) : one.name))
  const tooltip = { renderMode: 'richText', confine: true, valueFormatter: (value?: number) => (value == null ? '无数据' : `${numberText(value, 2)} ${unit}`) }
  if (shape === 'pie') {
    const data = names.map((name, at) => ({ name, value: plot.series[0]!.cells[at]?.value }))
    const label = { color: ink, formatter: ({ name, value }: { name: string, value: number }) => `${name}\n${abbreviate(value)} ${unit}`, lineHeight: 16 }
    const pie = { type: 'pie', radius: ['38%', '66%'], data, label, itemStyle: { borderColor: '#fff', borderWidth: 2 } }
    return { animation: false, color: colours, tooltip, series: [pie] }
  }
  const horizontal = !isTimeAxis && (names.length > 8 || names.some(name => name.length > 6))
  const allIntegers = plot.series.every(one => one.cells.every(cell => Number.isInteger(cell?.value ?? 0)))
  const categoryAxis = {
    type: 'category', data: names, inverse: horizontal, axisTick: { show: false }, axisLine: { lineStyle: { color: line } },
    axisLabel: { color: quiet, ...(isTimeAxis ? {} : { interval: 0, width: horizontal ? 150 : 80, overflow: 'truncate' }) },
  }
  const valueAxis = { type: 'value', minInterval: allIntegers ? 1 : 0, axisLabel: { color: quiet, formatter: abbreviate },
    splitLine: { lineStyle: { color: line } } }
  const partialKeys = new Set(rows.filter(row => isTimeAxis && row.cells[0]!.partial).map(row => row.members[0]!.key))
  const point = (value: number | null, at: number) => (partialKeys.has(plot.categories[at]!.key) ? { value, itemStyle: { opacity: 0.35 } } : value)
  const showLabels = names.length * plot.series.length <= 24
  return {
    animation: false,
    tooltip: { ...tooltip, trigger: 'axis' },
    legend: { show: plot.series.length > 1, type: 'scroll', top: 0, right: 0, itemWidth: 14, itemHeight: 8, textStyle: { color: quiet } },
    grid: { left: 4, right: horizontal ? 40 : 12, top: plot.series.length > 1 ? 36 : 20, bottom: 4, outerBoundsMode: 'same', outerBoundsContain: 'axisLabel' },
    xAxis: horizontal ? valueAxis : categoryAxis,
    yAxis: horizontal ? categoryAxis : valueAxis,
    series: plot.series.map((one, at) => ({
      type: shape, name: one.name, color: one.earlier ? earlier : colours[at], z: one.earlier ? 2 : 3,
      data: one.cells.map((cell, place) => (one.earlier ? cell?.value ?? null : point(cell?.value ?? null, place))),
      barMaxWidth: 44, barGap: '8%', symbol: 'circle', symbolSize: names.length > 40 ? 4 : 8, lineStyle: { type: one.earlier ? 'dashed' : 'solid' },
      label: {
        show: showLabels && !(one.earlier && shape === 'line'), position: horizontal ? 'right' : 'top', color: one.earlier ? quiet : ink, opacity: 1,
        formatter: ({ value }: { value: number }) => abbreviate(value),
      },
    })),
  }
}
