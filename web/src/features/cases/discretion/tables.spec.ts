import { expect, it } from 'vitest'
import { firstTable, ruleInChinese } from './tables'

it('begins with no table where it could be that of water or of air', () => {
  const [air, water, any] = [{ id: 'air', element: 'air' }, { id: 'water', element: 'water' }, { id: 'any', element: null }]
  expect([[air, water, any], [water, any], [any, air, water], []].map(firstTable)).toEqual(['', 'water', 'any', ''])
})

it('begins with none of several sheets for one tier', () => {
  const [one, other] = [{ id: 'one', ofTier: true }, { id: 'other', ofTier: true }]
  expect([[one], [one, other]].map(firstTable)).toEqual(['one', ''])
})

it('writes a formula in Chinese and leaves other sentences alone', () => {
  expect(ruleInChinese('公式：罚款 = LOW + (HIGH - LOW) * F1 / 5（LOW、HIGH为法定最低额、最高额）。')).toBe('公式：罚款 = 法定最低额 + (法定最高额 - 法定最低额) × F1 ÷ 5。')
  expect(ruleInChinese('按 元/吨 计。')).toBe('按 元/吨 计。')
})
