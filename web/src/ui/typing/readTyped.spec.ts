import { expect, it } from 'vitest'
import { readNumber, readTime, readYuan, type TimeKind } from './readTyped'

it('reads a number as an input method writes it, and guesses at nothing', () => {
  expect(['１２。５', '-1,234,567.8', '1 000', '.5', '1e-3'].map(readNumber)).toEqual(['12.5', '-1234567.8', '1000', '.5', '1e-3'])
  expect(['1,5', '0,123', '1,2345', '1.2.3', '3万', ''].filter(typed => readNumber(typed) !== undefined)).toEqual([])
  expect(['3.58万', '￥1,200元', '0.07 万元', '万', '3亿'].map(readYuan)).toEqual(['35800', '1200', '700', undefined, undefined])
})

it.each<[string, TimeKind, string | undefined]>([
  ['2026年1月5日', 'date', '2026-01-05'], ['20261231', 'date', '2026-12-31'], ['2028.2.29', 'date', '2028-02-29'], ['1900/1/1', 'date', '1900-01-01'],
  ['2026.2.29', 'date', undefined], ['2026-4-31', 'date', undefined], ['2026-13-1', 'date', undefined], ['2026-1-0', 'date', undefined],
  ['1899-12-31', 'date', undefined], ['26-1-5', 'date', undefined], ['2026-1', 'date', undefined],
  ['2026年3月', 'month', '2026-03'], ['202612', 'month', '2026-12'], ['2026-0', 'month', undefined],
  ['2026-1-5', 'datetime', '2026-01-05 00:00:00'], ['2026年1月5日 9点5分', 'datetime', '2026-01-05 09:05:00'], ['2026-1-5 下午', 'datetime', undefined],
  ['23：59：59', 'time', '23:59:59'], ['8点', 'time', '08:00:00'], ['24:00', 'time', undefined], ['8:60', 'time', undefined], ['8:00:60', 'time', undefined],
])('reads %s as the %s %s', (typed, kind, read) => {
  expect(readTime(typed, kind)).toBe(read)
})
