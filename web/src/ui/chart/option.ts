import type { EChartsCoreOption } from 'echarts/core'
import { minuteText, numberText } from '../format'
import { ticksOf } from './scale'
import { bandWords, lineColour, type ChartBand, type ChartSeries, type LimitLine } from './series'
import { hatch } from './hatch'

const BEIJING = 8 * 3_600_000
const ink2 = '#55605b'

/** The axis runs on a shifted clock, so that every browser shows Beijing time. */
export const toAxis = (at: number) => at + BEIJING
export const fromAxis = (value: number) => value - BEIJING

const nameOf = (one: ChartSeries) => (one.unit ? `${one.name}（${one.unit}）` : one.name)

interface TipItem { seriesIndex: number, data: [number, number | null, string?] }

/** The chart's description: lines, limits, named gaps, marks below the axis. */
export function describe(
  series: readonly ChartSeries[],
  limits: readonly LimitLine[],
  bands: readonly ChartBand[],
  { selectable = false, whole, small = false }: { selectable?: boolean, whole?: readonly [number, number], small?: boolean } = {},
): EChartsCoreOption {
  const gaps = bands.filter(band => band.kind !== 'mark')
  const marks = bands.filter(band => band.kind === 'mark')
  const below = marks.length > 0
  const units = series.length > 0 ? [...new Set(series.map(one => one.unit ?? ''))] : ['']
  const spans = whole ?? [...series.flatMap(one => one.points.map(point => point[0])), ...bands.flatMap(band => [band.from, band.to])]
  // Charts of a fixed period stand one above the other, and all keep room for the names of limits beside the curve.
  const hasMargin = whole !== undefined && units.length === 1
  const sides = { left: 64, right: units.length > 1 ? 64 : hasMargin ? 96 : 30, outerBoundsMode: 'none' as const }
  const range = spans.length > 0 ? { min: toAxis(Math.min(...spans)), max: toAxis(Math.max(...spans)) } : {}
  const highest = Math.max(0, ...limits.map(limit => limit.value))

  const time = {
    type: 'time',
    ...range,
    axisLine: { lineStyle: { color: '#cfd7d3' } },
    axisLabel: {
      color: ink2, hideOverlap: true,
      formatter: { year: '{yyyy}年', month: '{M}月', day: '{M}月{d}日', hour: '{HH}:{mm}', minute: '{HH}:{mm}', second: '{HH}:{mm}:{ss}' },
    },
    splitLine: { show: false },
  }
  return {
    useUTC: true,
    animation: false,
    textStyle: { fontFamily: '"PingFang SC","Microsoft YaHei","Noto Sans SC","Noto Sans CJK SC",sans-serif' },
    // A small chart has a heading that names its line. The chart shares its time axis with the band below, so both have the same width.
    grid: [{ ...sides, top: small ? 26 : 56, bottom: below ? 50 : 26 }, ...(below ? [{ ...sides, height: 16, bottom: 6 }] : [])],
    legend: { show: !small, top: 2, data: series.map(nameOf), type: 'scroll', itemWidth: 18, textStyle: { color: ink2 } },
    tooltip: { trigger: 'axis', renderMode: 'richText', confine: true, formatter: (items: TipItem[]) => tooltipText(items, series, bands) },
    xAxis: [{ ...time }, ...(below ? [{ ...time, gridIndex: 1, axisLabel: { show: false }, axisTick: { show: false }, axisLine: { show: false } }] : [])],
    yAxis: [
      ...units.slice(0, 2).map((unit, index) => ({
        type: 'value', name: unit, position: index === 0 ? 'left' : 'right', splitNumber: small ? 2 : 5,
        nameTextStyle: { color: ink2, align: index === 0 ? 'right' : 'left' },
        axisLabel: { color: ink2, formatter: (value: number) => numberText(value) },
        splitLine: { show: index === 0, lineStyle: { color: '#e9edeb' } },
        // The axis ends on a round number, so that its label is not close to the label below.
        max: index === 0 && highest > 0 ? (value: { max: number }) => ticksOf(0, Math.max(value.max, highest) * 1.05, small ? 2 : 5).pop() : undefined,
        ...(index === 0 && series[0]?.farFromNought ? axisAroundLimits(limits) : {}),
      })),
      ...(below ? [{ gridIndex: 1, type: 'value', min: 0, max: 1, show: false }] : []),
    ],
    dataZoom: [{ type: 'inside', xAxisIndex: below ? [0, 1] : [0], zoomOnMouseWheel: 'ctrl', moveOnMouseWheel: false, moveOnMouseMove: !selectable }],
    ...(selectable
      ? {
          brush: { xAxisIndex: 0, brushType: 'lineX', toolbox: [], transformable: false, brushStyle: { color: 'rgba(31,111,92,.14)', borderColor: '#1f6f5c' } },
        }
      : {}),
    series: [
      ...series.map((one, index) => ({
        type: 'line', name: nameOf(one), color: lineColour(index),
        yAxisIndex: Math.min(1, Math.max(0, units.indexOf(one.unit ?? ''))), connectNulls: false,
        symbol: one.substituted ? 'emptyCircle' : 'circle',
        symbolSize: (value: [number, number | null, string?]) => (value[2] ? 7 : one.reckoned || one.points.length > 200 ? 0 : 4), showAllSymbol: true,
        lineStyle: { width: 1.6, type: one.substituted ? 'dotted' : one.reckoned ? 'dashed' : 'solid' },
        data: one.points.map(([at, value, flag]) => [toAxis(at), value, flag ?? undefined]),
        ...(index === 0 ? { markLine: limitLines(limits, hasMargin), markArea: namedAreas(gaps, marks) } : {}),
      })),
      ...series.flatMap(spreadOf),
      ...(below ? [markBands(marks, Math.max(1, Math.min(2, units.length)))] : []),
    ],
  }
}

// The height of the band is stacked on an unseen line along its lower edge.
function spreadOf({ key, spread }: ChartSeries, index: number) {
  if (!spread) return []
  const edge = { type: 'line', stack: key, stackStrategy: 'all', symbol: 'none', silent: true, lineStyle: { opacity: 0 }, z: 1 }
  return [
    { ...edge, data: spread.map(([at, low]) => [toAxis(at), low]) },
    {
      ...edge, areaStyle: { color: lineColour(index), opacity: 0.2 },
      data: spread.map(([at, low, high]) => [toAxis(at), typeof low === 'number' && typeof high === 'number' ? high - low : null]),
    },
  ]
}

function limitLines(limits: readonly LimitLine[], inMargin: boolean) {
  const highest = Math.max(...limits.map(limit => limit.value))
  return {
    silent: true, symbol: 'none', lineStyle: { color: '#c0392b', type: 'dashed', width: 1.4 },
    label: { color: '#a93226', formatter: '{b}' },
    // Two limits may lie close together, so their names stand at opposite ends, or in the margin above and below their lines.
    data: limits.map((limit, at) => ({
      yAxis: limit.value, name: `${limit.label} ${numberText(limit.value)}`,
      label: inMargin ? { verticalAlign: limit.value === highest ? 'bottom' : 'top' } : { position: at % 2 ? 'insideStartTop' : 'insideEndTop' },
    })),
  }
}

function axisAroundLimits(limits: readonly LimitLine[]) {
  const ends = ({ min, max }: { min: number, max: number }) => {
    const values = [min, max, ...limits.map(limit => limit.value)]
    const room = Math.min(1, (Math.max(...values) - Math.min(...values)) / 4 || 1)
    const [low, high] = [Math.max(0, Math.min(...values) - room), Math.max(...values) + room]
    const step = 10 ** Math.floor(Math.log10(high - low))
    return [Math.floor(low / step) * step, Math.ceil(high / step) * step]
  }
  return { min: (range: { min: number, max: number }) => ends(range)[0], max: (range: { min: number, max: number }) => ends(range)[1] }
}

function namedAreas(gaps: readonly ChartBand[], marks: readonly ChartBand[]) {
  // Labels of neighbouring gaps would overlap, so each label appears once, above its longest gap, and neighbours take turns on two lines.
  const wordOf = (gap: ChartBand) => gap.label ?? bandWords[gap.kind]
  const longest = [...new Map([...gaps].sort((a, b) => a.to - a.from - (b.to - b.from)).map(gap => [wordOf(gap), gap])).values()]
    .sort((a, b) => a.from - b.from)
  return {
    silent: true,
    label: { show: true, position: 'top', color: ink2, fontSize: 12 },
    data: [
      // A mark says its name in the band below the axis; here its colour shows which values it covers.
      ...marks.map(mark => [{ xAxis: toAxis(mark.from), label: { show: false }, itemStyle: { color: 'rgba(47,111,183,.16)' } }, { xAxis: toAxis(mark.to) }]),
      ...gaps.map(gap => [
        {
          xAxis: toAxis(gap.from), name: wordOf(gap), itemStyle: { color: hatch(gap.kind) },
          label: { show: longest.includes(gap), distance: longest.indexOf(gap) % 2 ? 14 : 1 },
        },
        { xAxis: toAxis(gap.to) },
      ]),
    ],
  }
}

interface DrawApi { value: (index: number) => number, coord: (point: [number, number]) => [number, number] }

function markBands(marks: readonly ChartBand[], yAxisIndex: number) {
  return {
    type: 'custom', name: bandWords.mark, xAxisIndex: 1, yAxisIndex, silent: true, color: '#2f6fb7', encode: { x: [0, 1] }, clip: true,
    data: marks.map(mark => [toAxis(mark.from), toAxis(mark.to)]),
    renderItem: (place: { dataIndex: number }, draw: DrawApi) => {
      const [left, top] = draw.coord([draw.value(0), 1])
      const [right, bottom] = draw.coord([draw.value(1), 0])
      const width = Math.max(2, right - left)
      return {
        type: 'rect',
        shape: { x: left, y: top, width, height: bottom - top },
        style: { fill: '#cfdff0' },
        // A label that does not fit is shown in the tooltip.
        textContent: {
          style: { text: width < 30 ? '' : (marks[place.dataIndex]?.label ?? bandWords.mark), fill: '#265c94', fontSize: 12, width, overflow: 'truncate' },
        },
        textConfig: { position: 'inside' },
      }
    },
  }
}

function tooltipText(items: TipItem[], series: readonly ChartSeries[], bands: readonly ChartBand[]): string {
  const at = items[0] && fromAxis(items[0].data[0])
  if (at === undefined) return ''
  const bandLabels = bands.filter(band => at >= band.from && at < band.to).map(band => band.label ?? bandWords[band.kind])
  const lines = items.filter(item => series[item.seriesIndex]).map(({ seriesIndex, data: [, value, flag] }) => {
    const one = series[seriesIndex]!
    const valueText = value === null || value === undefined ? bandLabels[0] ?? '缺失' : `${numberText(value)} ${one.unit ?? ''}`
    return `${one.name}　${valueText}${flag ? `　${flag}` : ''}`
  })
  return [minuteText(at), ...lines, ...bandLabels.length > 0 ? [`时段：${bandLabels.join('、')}`] : []].join('\n')
}
