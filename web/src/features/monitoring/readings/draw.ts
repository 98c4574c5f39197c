import { colourOf, type Lane, type LaneMark, type Plot, type PlotLine } from '@/ui/chart/plots'
import { plainText, spanText, toMillis, unitText } from '@/ui/format'
import { flagNote, type FactorSeries, type Kind, type OutletSeries } from './series'

/** Series names short enough to label the end of a line. When all series belong to one firm, the outlet names are used. */
export function namesOf(series: readonly OutletSeries[]): string[] {
  const isOneFirm = new Set(series.map(one => one.enterpriseId)).size === 1 && series.length > 1
  return series.map(one => plainText(isOneFirm
    ? one.outlet
    : one.enterprise.replace(/^演示/, '').replace(/(股份|集团)?有限(责任)?公司$/, '')).slice(0, 6))
}

const stepOf: Record<string, number> = { realtime: 60_000, minute: 300_000, hour: 3_600_000, day: 86_400_000 }

/** The limit that a factor's values are compared with: the strictest binding one. Daily values prefer daily limits; other values prefer the other limits. */
export function limitOf(factor: FactorSeries, kind: Kind) {
  const bindingLimits = factor.limits.filter(limit => limit.binding && limit.upper !== null)
  const periodLimits = bindingLimits.filter(limit => (limit.period === '日限值') === (kind === 'day'))
  return [...periodLimits.length ? periodLimits : bindingLimits].sort((a, b) => a.upper! - b.upper!)[0]
}

const pointsOf = (factor: FactorSeries): PlotLine['points'] => factor.points.map(point =>
  [toMillis(point.at), point.valid ? point.value : null, flagNote(point)] as const)

const inPercent = (points: PlotLine['points'], limit: number): PlotLine['points'] =>
  points.map(([at, value, word]) => [at, value === null ? null : value / limit * 100, word] as const)

/** Builds one plot per factor. Showing each outlet as a percentage of its own limit makes outlets comparable. */
export function plotsOf(series: readonly OutletSeries[], factors: readonly string[], kind: Kind, percent: boolean, value: string): Plot[] {
  const names = namesOf(series)
  return factors.flatMap(code => {
    const matches = series.flatMap((one, at) => {
      const factor = one.series.factors.find(each => each.code === code)
      const limit = factor && limitOf(factor, kind)
      return factor && factor.points.length > 0 && (!percent || limit) ? [{ one, at, factor, limit }] : []
    })
    const first = matches[0]?.factor
    if (!first) return []
    const limits = new Map<number, string>()
    for (const { limit } of matches) if (limit) limits.set(percent ? 100 : limit.upper!, percent ? '限值' : `${limit.period} ${limit.text}`)
    for (const { factor } of matches) for (const limit of factor.limits) if (!percent && limit.lower !== null) limits.set(limit.lower, `下限 ${limit.lower}`)
    return [{
      key: code, title: first.name, unit: percent ? '占限值 %' : unitText(first.unit), fromZero: first.limits.some(limit => limit.lower === null),
      note: !percent && code.startsWith('a') && limits.size > 0 ? { judged: '，折算值', measured: '，实测值', converted: '，折算值' }[value] : '',
      limits: [...limits].map(([at, label]) => ({ value: at, label })),
      lines: matches.map(({ one, at, factor, limit }) => ({
        key: one.outletId, name: names[at]!, colour: colourOf(at), step: Math.max(stepOf[kind] ?? 60_000, one.series.bucketSeconds * 1000),
        limit: limit ? (percent ? 100 : limit.upper!) : undefined,
        points: percent ? inPercent(pointsOf(factor), limit!.upper!) : pointsOf(factor),
      })),
    }]
  })
}

/** Builds one lane per outlet for the periods that do not count: gaps labelled with their kind, and marks with their name. */
export function lanesOf(series: readonly OutletSeries[], factors: readonly string[]): Lane[] {
  const names = namesOf(series)
  return series.map((one, at) => {
    const shownFactor = one.series.factors.find(each => factors.includes(each.code)) ?? one.series.factors[0]
    const gaps = (shownFactor?.gaps ?? []).slice(0, 300).map<LaneMark>(gap => {
      const [from, until] = [toMillis(gap.from), toMillis(gap.until)]
      return { from, until, kind: gap.kind, word: gap.kind === 'missing' ? `缺失 ${spanText(until - from)}` : gap.word }
    })
    const marks = one.series.marks.map<LaneMark>(mark => ({
      from: toMillis(mark.from), until: toMillis(mark.until), kind: 'mark-band', word: plainText(mark.name),
    }))
    // A gap covered by a mark is dropped, because the mark is more informative.
    const unmarkedGaps = gaps.filter(gap => !marks.some(mark => mark.from <= gap.from && mark.until >= gap.until))
    return { key: one.outletId, name: names[at]!, marks: [...unmarkedGaps, ...marks].sort((a, b) => a.from - b.from) }
  })
}

export interface Sum { mean: number, most: number, over: number | undefined, count: number }

/** Mean, maximum and number of periods above the limit within a time range; undefined when the range has no valid value. */
export function sumOf(line: PlotLine, from: number, until: number): Sum | undefined {
  const values = line.points.flatMap(([at, value]) => (value !== null && at >= from && at < until ? [value] : []))
  if (values.length === 0) return undefined
  return {
    mean: values.reduce((sum, value) => sum + value, 0) / values.length,
    most: Math.max(...values),
    over: line.limit === undefined ? undefined : values.filter(value => value > line.limit!).length,
    count: values.length,
  }
}
