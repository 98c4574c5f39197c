import { mount } from '@vue/test-utils'
import { expect, test } from 'vitest'
import StepSentence from './StepSentence.vue'

const sentenceOf = (step: string, optional: boolean) =>
  mount(StepSentence, { props: { step: { step, type: 'credit-rating', path: '/credit/1', dueAt: null, mine: true, awaited: [], optional } } }).text()

test('a row offers a right and asks for a duty', () => {
  expect([sentenceOf('申请听证', true), sentenceOf('复核', false), sentenceOf('申请强制执行的期限将满', false)])
    .toEqual(['您可以申请听证', '请您复核', '请您办理：申请强制执行的期限将满'])
})
