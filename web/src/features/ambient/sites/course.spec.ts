import { expect, it } from 'vitest'
import { cellText, curveOf, latestOf, type Course, type Factor } from './course'

const HOUR = 3_600_000
const factor = { code: 'pm', name: 'PM2.5', unit: 'μg/m³' } as Factor
const row = (hour: number, flaw: string | null = null) => ({ at: hour * HOUR, values: { pm: { number: hour, flaw } } })
const rows = [row(0), row(1), row(2, 'flagged'), row(3), { at: 4 * HOUR, values: {} }, row(6), row(7, 'flagged')]
const course = (everyHours: number | null) => ({ everyHours, rows }) as unknown as Course

it('breaks the curve where a due value is invalid or missing, and says which', () => {
  const { series, bands } = curveOf(course(1), factor)
  expect(series[0]!.points.map(([at, value]) => [at / HOUR, value])).toEqual([[0, 0], [1, 1], [2, null], [3, 3], [4, null], [6, 6]])
  expect(bands.map(({ from, to, kind }) => [from / HOUR, to / HOUR, kind])).toEqual([[1.5, 2.5, 'invalid'], [3.5, 5.5, 'missing']])
  expect(curveOf(course(null), factor).bands).toEqual([])
})

it('takes the last valid value as the latest', () => {
  expect([cellText(latestOf(course(1), factor)?.values[factor.code]), cellText(undefined)]).toEqual(['6', '缺失'])
})
