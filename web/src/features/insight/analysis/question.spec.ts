import { expect, it } from 'vitest'
import { addressOf, changeText, conditionsOf, firstQuestion, questionOf, whereOf } from './question'

it('begins by county, but not within one', () => {
  expect(['', '610000', '611000', '611002', '611002001'].map(area => firstQuestion(area).by)).toEqual(['county', 'county', 'county', 'month', 'month'])
})

it('finds a question again in its address, whatever signs its members have', () => {
  const conditions = [{ dimension: 'article', members: ['甲;乙|丙:丁 5%', ''] }]
  const question = { ...firstQuestion('611000'), by: '', rank: true, top: 5, where: whereOf([...conditions, { dimension: 'unchosen', members: [] }]) }
  expect(questionOf(addressOf(question))).toEqual(question)
  expect(conditionsOf(question.where)).toEqual(conditions)
})

it('does not call a period that is partly unknown level with the one before', () => {
  const twelve = { value: 12, part: 12, whole: 12, rows: 12, path: '' }
  expect([false, true].map(partial => changeText({ now: twelve, before: twelve, change: partial ? null : 0, partial }, '次'))).toEqual(['持平', '—'])
})
