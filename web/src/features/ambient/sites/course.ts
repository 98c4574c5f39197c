import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import type { ChartBand, ChartSeries } from '@/ui/chart/series'
import { numberText, toMillis } from '@/ui/format'

export type Course = Schemas['ShowValuesCourse']
export type Factor = Schemas['ShowValuesColumn']
export type Cell = Schemas['ShowValuesCell']

const HOUR = 3_600_000

export const headOf = ({ name, unit }: Pick<Factor, 'name' | 'unit'>) => (unit ? `${name}（${unit}）` : name)

/** A value as it counts, or the word for why it does not. */
export const cellText = (cell: Cell | undefined) =>
  (!cell ? '缺失' : cell.flaw ? words.ValueFlaw[cell.flaw].word : numberText(cell.number ?? NaN, 8))

/** The values of a factor that count, with a named gap wherever one was due and none does. */
export function curveOf(course: Course, factor: Factor): { series: ChartSeries[], bands: ChartBand[] } {
  const step = (course.everyHours ?? Infinity) * HOUR
  const points: [number, number | null][] = []
  const bands: ChartBand[] = []
  let last: number | undefined
  let flawed = false
  for (const row of course.rows) {
    const [at, cell] = [toMillis(row.at), row.values[factor.code]]
    if (!cell || cell.flaw) {
      flawed ||= Boolean(cell)
      continue
    }
    if (last !== undefined && at - last > step) {
      points.push([last + step, null])
      bands.push({ from: last + step / 2, to: at - step / 2, kind: flawed ? 'invalid' : 'missing' })
    }
    points.push([at, cell.number])
    last = at
    flawed = false
  }
  return { series: [{ key: factor.code, name: factor.name, unit: factor.unit, points }], bands }
}

/** The last value that counts. */
export const latestOf = (course: Course, factor: Factor) =>
  [...course.rows].reverse().find(row => row.values[factor.code]?.flaw === null)
