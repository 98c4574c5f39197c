import 'fake-indexeddb/auto'
import { flushPromises, mount } from '@vue/test-utils'
import { expect, it, vi } from 'vitest'
import { area, form, money } from '@/features/cases/ordinary/fields'
import { online, signedOut } from '../link/link'
import { phone, type Phone } from '../vault/vault'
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

  // Nothing is decided once somebody else has signed in on an enrolled phone.
  phone.value = { personName: '田甜' } as Phone
  vi.stubGlobal('fetch', () => Promise.resolve(Response.json({ name: '高峰' })))
  await page.get('input').setValue(1000)
  await page.get('button.filled').trigger('click')
  await vi.waitFor(() => expect(signedOut.value).toBe(true))
  expect(send).toHaveBeenCalledOnce()
})
