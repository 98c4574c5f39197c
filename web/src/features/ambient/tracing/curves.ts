import type { Schemas } from '@/api/served'
import type { ChartSeries } from '@/ui/chart/series'
import { toMillis } from '@/ui/format'

export const HOUR = 3_600_000

/** Points for a chart, shifted later by some hours. The line has a gap where values are missing from the usual interval. */
export function pointsOf(curve: readonly Schemas['TracePoint'][], shiftHours = 0): ChartSeries['points'] {
  const times = curve.map(point => toMillis(point.at) + shiftHours * HOUR)
  const step = Math.min(...times.slice(1).map((at, before) => at - times[before]!))
  return curve.flatMap((point, at): ChartSeries['points'] =>
    [...at > 0 && times[at]! - times[at - 1]! > step ? [[times[at - 1]! + step, null] as const] : [], [times[at]!, point.value]])
}
