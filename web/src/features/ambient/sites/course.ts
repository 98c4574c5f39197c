import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import type { ChartBand, ChartSeries } from '@/ui/chart/series'
import { numberText, toMillis } from '@/ui/format'

export type Course = Schemas['ShowValuesCourse']
export type Factor = Schemas['ShowValuesColumn']
export type Cell = Schemas['ShowValuesCell']

const HOUR = 3_600_000

export const headOf = ({ name, unit }: Pick<Factor, 'name' | 'unit'>) => (unit ? `${name}（${unit}）` : name)

/** A valid value as text, or the word for why the value is invalid or missing. */
export const cellText = (cell: Cell | undefined) =>
  (!cell ? '缺失' : cell.flaw ? words.ValueFlaw[cell.flaw].word : numberText(cell.number ?? NaN, 8))

/** The valid values of a factor, with a labelled gap wherever a due value is missing or invalid. */
export function curveOf(course: Course, factor: Factor): { series: ChartSeries[], bands: ChartBand[] } {
  const step = (course.everyHours ?? Infinity) * HOUR
  const points: [number, number | null][] = []
  const bands: ChartBand[] = []
  let last: number | undefined
  let hasFlaw = false
  for (const row of course.rows) {
    const [at, cell] = [toMillis(row.at), row.values[factor.code]]
    if (!cell || cell.flaw) {
      hasFlaw ||= Boolean(cell)
      continue
    }
    if (last !== undefined && at - last > step) {
      points.push([last + step, null])
      bands.push({ from: last + step / 2, to: at - step / 2, kind: hasFlaw ? 'invalid' : 'missing' })
    }
    points.push([at, cell.number])
    last = at
    hasFlaw = false
  }
  return { series: [{ key: factor.code, name: factor.name, unit: factor.unit, points }], bands }
}

/** The last row with a valid value of the factor. */
export const latestOf = (course: Course, factor: Factor) =>
  [...course.rows].reverse().find(row => row.values[factor.code]?.flaw === null)
