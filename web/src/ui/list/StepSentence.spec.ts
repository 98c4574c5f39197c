import { mount } from '@vue/test-utils'
import { expect, test } from 'vitest'
import StepSentence from './StepSentence.vue'

const sentenceOf = (step: string) =>
  mount(StepSentence, { props: { step: { step, type: 'credit-rating', path: '/credit/1', dueAt: null, mine: true, awaited: [] } } }).text()

test('a row offers a right and asks for a duty', () => {
  expect(['提出异议', '复核'].map(sentenceOf)).toEqual(['您可以提出异议', '请您办理：复核'])
})
