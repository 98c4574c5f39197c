import { expect, it } from 'vitest'
import { addressOf, conditionsOf, firstQuestion, questionOf, whereOf } from './question'

it('finds a question again in its address, whatever signs its members have', () => {
  const conditions = [{ dimension: 'article', members: ['甲;乙|丙:丁 5%', ''] }]
  const question = { ...firstQuestion('any'), by: '', rank: true, top: 5, where: whereOf([...conditions, { dimension: 'unchosen', members: [] }]) }
  expect(questionOf(addressOf(question))).toEqual(question)
  expect(conditionsOf(question.where)).toEqual(conditions)
})
