import { expect, it } from 'vitest'
import { queryOf, ruleOf, sayRule } from './rule'

it('makes a rule only of the filled filters of the list, and says it in words', () => {
  const filters = { q: '水泥', medium: 'air', tag: '重点,涉气' }
  const rule = ruleOf({ ...filters, division: '', industry: ['30', '31'], page: '2' })
  expect(rule).toMatchObject({ division: null, industry: null })
  expect(queryOf(rule)).toEqual(filters)
  expect([sayRule(rule), sayRule(ruleOf({ medium: 'water' }))]).toEqual(['含“水泥”，有废气排放口，标签 重点 且 涉气', '有废水排放口'])
})
