import { expect, it } from 'vitest'
import type { Schemas } from '@/api/served'
import { changeOf, valueText } from './figures'

const gauge = (before: number | null, now: number | null, better: number, unit = '件', partial = false) =>
  ({ head: { unit }, better, now: { value: now }, before: { value: before }, partial }) as unknown as Schemas['Gauge']

it.each<[Schemas['Gauge'], string, string]>([
  [gauge(80, 90, 1, '%'), '↑ 10个百分点，好转', 'good'], [gauge(5, 3, 1), '↓ 2件，变差', 'bad'], [gauge(5, 3, -1), '↓ 2件，好转', 'good'],
  [gauge(0, 3, -1), '↑ 3件，变差', 'bad'], [gauge(3, 5, 0), '↑ 2件', ''], [gauge(3, 3, 1), '与上期持平', ''],
  [gauge(null, 3, 1), '上期无数据', ''], [gauge(3, null, 1), '本期无数据', ''], [gauge(3, 5, 1, '件', true), '不与上期比较', ''],
])('judges the change of a gauge by the side that is better (%#)', (moved, text, tone) => {
  expect(changeOf(moved)).toEqual({ text, tone })
})

it('gives only money in 万元, from ten thousand on', () => {
  expect([9999, 10_000, -25_000, 0, null].map(yuan => valueText(yuan, '元'))).toEqual(['9,999元', '1万元', '-2.5万元', '0元', '无数据'])
  expect(valueText(10_000, '件')).toBe('10,000件')
})
