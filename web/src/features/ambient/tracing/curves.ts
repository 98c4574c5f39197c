import type { Schemas } from '@/api/served'
import type { ChartSeries } from '@/ui/chart/series'
import { toMillis } from '@/ui/format'

export const HOUR = 3_600_000

/** Points for a chart, moved on by some hours. Where values are missing from the usual step, the line has a hole. */
export function pointsOf(curve: readonly Schemas['TracePoint'][], later = 0): ChartSeries['points'] {
  const times = curve.map(point => toMillis(point.at) + later * HOUR)
  const step = Math.min(...times.slice(1).map((at, before) => at - times[before]!))
  return curve.flatMap((point, at): ChartSeries['points'] =>
    [...at > 0 && times[at]! - times[at - 1]! > step ? [[times[at - 1]! + step, null] as const] : [], [times[at]!, point.value]])
}
