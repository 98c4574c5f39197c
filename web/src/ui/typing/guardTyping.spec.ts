import { mount } from '@vue/test-utils'
import { ElDatePicker, ElInput } from 'element-plus'
import { expect, it, onTestFinished, vi } from 'vitest'
import { type Component, h, ref } from 'vue'
import { guardTyping } from './guardTyping'
import { ElInputNumber } from './numberInput'
import { anyRefused } from './refusals'

const pause = () => new Promise(resolve => setTimeout(resolve, 5))
const notice = () => document.querySelector('.typing-refusals')?.textContent ?? ''
const fields: Record<string, [Component, object, unknown]> = {
  day: [ElDatePicker, { valueFormat: 'YYYY-MM-DD', disabledDate: (day: Date) => day.getTime() > Date.UTC(2030, 0) }, '2026-01-05'],
  moment: [ElDatePicker, { type: 'datetime', format: 'YYYY-MM-DD HH:mm', valueFormat: 'YYYY-MM-DD HH:mm:ss' }, null],
  month: [ElDatePicker, { type: 'month', format: 'YYYY年M月', valueFormat: 'YYYY-MM' }, null],
  range: [ElDatePicker, { type: 'daterange', valueFormat: 'YYYY-MM-DD' }, ['2026-01-05', '2026-12-05']],
  money: [ElInputNumber, { precision: 2, min: 0, max: 50_000, class: 'money' }, 7],
  fine: [ElInputNumber, { ariaLabel: '确认罚款数额（元）' }, 7],
  investment: [ElInputNumber, { ariaLabel: '总投资（万元）' }, 7],
  count: [ElInputNumber, { min: 0, valueOnClear: 0 }, 7],
  text: [ElInput, { maxlength: 3 }, ''],
}

async function typeInto(kind: string, text: string) {
  const [part, props, first] = fields[kind]!
  const [model, sent, end] = [ref<unknown>(first), vi.fn(), guardTyping()]
  const field = () => h(part, { ...props, 'modelValue': model.value, 'onUpdate:modelValue': (value: unknown) => { model.value = value } })
  const form = mount({ render: () => h('form', { onSubmit: sent }, [field()]) }, { attachTo: document.body })
  onTestFinished(() => { form.unmount(); anyRefused(); end() })
  await pause()
  const input = form.find('input').element
  input.focus()
  await pause()
  input.dispatchEvent(new InputEvent('beforeinput', { data: text, bubbles: true }))
  input.value = text
  input.dispatchEvent(new Event('input', { bubbles: true }))
  await pause()
  input.dispatchEvent(new Event('change', { bubbles: true }))
  await pause()
  input.blur()
  await pause()
  await form.trigger('submit')
  return { model, sent, form, input }
}

it.each<[string, string, unknown]>([
  ['day', '2026年3月2日', '2026-03-02'], ['day', '20261230', '2026-12-30'], ['moment', '2026.3.2 7：00', '2026-03-02 07:00:00'],
  ['month', '2026年3月', '2026-03'], ['range', '2026/3/2', ['2026-03-02', '2026-12-05']], ['money', '1200。50', 1200.5], ['money', '１２,000.50', 12000.5],
  ['money', '3.58万', 35800], ['fine', '１。005万元', 10050], ['fine', '35,800元', 35800],
])('takes the %s %s as it was meant', async (kind, text, value) => {
  const { model, sent } = await typeInto(kind, text)
  expect([model.value, notice(), sent.mock.calls.length]).toEqual([value, '', 1])
})

it.each([
  ['day', '2026-11-31'], ['day', '2026-13-01'], ['day', '12-31'], ['day', '26-12-30'], ['day', '2031-01-01'], ['moment', '2026-03-02 25:00'],
  ['range', '2026-02-30'], ['range', '2027-01-01'],
])('refuses the %s %s, and holds the form until that is read', async (kind, text) => {
  const { model, sent, form } = await typeInto(kind, text)
  expect([model.value, sent.mock.calls.length]).toEqual([fields[kind]![2], 0])
  expect(notice()).toContain(text)
  document.querySelector<HTMLElement>('.typing-refusals button')!.click()
  await form.trigger('submit')
  expect(sent).toHaveBeenCalledOnce()
})

it.each([['money', '3万5'], ['money', '12,5'], ['money', '6万'], ['investment', '3.58万'], ['count', '三']])(
  'refuses the %s %s, and never brings back the earlier number', async (kind, text) => {
    const { model, sent } = await typeInto(kind, text)
    expect([model.value || null, sent.mock.calls.length]).toEqual([null, 0])
    expect(notice()).toContain(text)
  })

it.each([['text', '一二三四五', '超出的 2 个字'], ['money', '1.239', '1.24']])('says what is lost of the %s %s', async (kind, text, said) => {
  await typeInto(kind, text)
  expect(notice()).toContain(said)
})

it.each(['el-message-box', 'page-lock'])('does not hold the buttons of the %s over a refused field', async cover => {
  await typeInto('day', '11-31')
  const closed = vi.fn()
  const box = mount({ render: () => h('div', { class: cover }, [h('button', { onClick: closed }, '关闭')]) }, { attachTo: document.body })
  await box.find('button').trigger('click')
  box.unmount()
  expect(closed).toHaveBeenCalledOnce()
})

it('leaves to the input method the Enter that ends a composition', async () => {
  const [{ input }, heard] = [await typeInto('text', '信'), vi.fn()]
  input.addEventListener('keydown', heard)
  for (const isComposing of [true, false]) input.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', isComposing, bubbles: true }))
  expect(heard).toHaveBeenCalledOnce()
})
