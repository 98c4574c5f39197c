import { expect, it } from 'vitest'
import { leftText, usedUpText, weight, type AmountRow } from './amount'

it('gives kilograms in tonnes, a small amount with three significant digits', () => {
  expect([0, 1.234, 987.6, 1000, 1_234_567].map(weight)).toEqual(['0 t', '0.00123 t', '0.988 t', '1 t', '1,234.57 t'])
})

it.each<[Partial<AmountRow>, string, string]>([
  [{ left: null }, '未登记', '未登记'], [{ total: 0, unreplaced: 1 }, '无法核算', '无法核算'], [{ total: 0 }, '2 t', '够用到年末'],
  [{ unreplaced: 1 }, '2 t', '够用到年末'], [{ left: -1000 }, '超出 1 t', '已用完'], [{ left: 0, usedUpOn: '2020-11-05' }, '0 t', '2020年11月5日用完'],
])('says of %j what is left of the permit and when it is used up', (more, left, usedUp) => {
  const row = { total: 5, unreplaced: 0, left: 2000, usedUpOn: null, ...more } as AmountRow
  expect([leftText(row), usedUpText(row)]).toEqual([left, usedUp])
})
