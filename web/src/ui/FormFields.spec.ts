import { mount } from '@vue/test-utils'
import { expect, test } from 'vitest'
import { nextTick, ref } from 'vue'
import type { FormAnswer, FormDefinition, FormQuestion } from './answers'
import FormFields from './FormFields.vue'

const ask = (id: string, more: Partial<FormQuestion>): FormQuestion => ({
  id, group: '许可', question: id, how: '', evidence: [], answerType: 'text', violationCodes: [], evidenceOnNo: false, key: false,
  choices: [], unit: null, article: null, shownWhen: null, says: null, factor: null, sameAs: null, ...more,
})

const form: FormDefinition = { id: 'F', title: '清单', version: '1', industries: [], items: [
  ask('有许可证', { answerType: 'yes_no_na', evidenceOnNo: true }),
  ask('管理类别', { answerType: 'choice', choices: ['重点管理', '简化管理'], shownWhen: { item: '有许可证', answers: ['yes'] } }),
  ask('处理能力', { answerType: 'number', unit: '立方米/日' }),
] }

test('asks what the answers leave to be asked', async () => {
  const answers = ref<FormAnswer[]>([])
  const page = mount(FormFields, { props: { form, photos: () => 0, modelValue: answers.value }, global: { stubs: { ElInput: true } } })
  const press = async (word: string) => { await page.findAll('button').find(button => button.text() === word)!.trigger('click'); await nextTick() }
  expect(page.text()).not.toContain('管理类别')
  await press('是')
  await press('简化管理')
  expect(answers.value.map(one => one.answer)).toEqual(['yes', '简化管理'])
  await press('否')
  expect(page.text()).not.toContain('管理类别')
  expect(page.text()).toContain('拍照取证')
})

test('words a finding from the fact that an officer chooses', async () => {
  const answers = ref<FormAnswer[]>([{ itemId: '密闭', answer: 'no', note: '' }])
  const items = [ask('密闭', { answerType: 'yes_no_na', facts: [{ label: '露天', sentence: '露天堆放{物料}。' }] })]
  const page = mount(FormFields, { props: { form: { ...form, items }, offersFacts: true, modelValue: answers.value } })
  await page.get('input[type=checkbox]').setValue(true)
  expect(page.text()).toContain('露天堆放〔物料〕。')
  await page.get('input[aria-label=物料]').setValue('石膏')
  expect(answers.value[0]!.note).toBe('露天堆放石膏。')
})
