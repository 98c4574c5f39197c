import { flushPromises, mount } from '@vue/test-utils'
import { expect, it, vi } from 'vitest'
import { area, form, money } from '@/features/cases/ordinary/fields'
import { online } from '../link/link'
import Decide from './Decide.vue'

it('asks for the reason of a lower fine only when the fine is lowered', async () => {
  online.value = true
  const send = vi.fn(() => Promise.resolve())
  const asked = form({ fine: money('罚款', { start: 1000 }), reason: { ...area('改变数额的理由'), when: values => values.fine !== 1000 } }, send)
  const offer = { act: 'decide', word: '作出处罚决定', blocked: null, asks: 'form' as const, previews: false, previewPath: null, mendPath: null, form: asked }
  const page = mount(Decide, { props: { offer, about: '', version: 3, back: '/' }, global: { stubs: { Screen: { template: '<div><slot /></div>' } } } })
  expect(page.text()).not.toContain('改变数额的理由')
  await page.get('button.filled').trigger('click')
  await flushPromises()
  expect(send).toHaveBeenCalledExactlyOnceWith({ fine: 1000, reason: undefined, version: 3 })

  await page.get('input').setValue(800)
  expect(page.text()).toContain('改变数额的理由')
  await page.get('button.filled').trigger('click')
  await flushPromises()
  expect(send).toHaveBeenCalledOnce()
})
