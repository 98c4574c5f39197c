import { flushPromises, mount } from '@vue/test-utils'
import { createPinia } from 'pinia'
import { afterEach, expect, it, vi } from 'vitest'
import { createMemoryHistory, createRouter } from 'vue-router'
import SecondFactor from './SecondFactor.vue'

afterEach(() => vi.unstubAllGlobals())

it('lets in whoever confirms the recovery codes before a slow server has said that the factor is set', async () => {
  const asked: string[] = []
  let answerNow = () => {}
  const slow = new Promise<void>(resolve => { answerNow = resolve })
  vi.stubGlobal('fetch', async (request: Request) => {
    const call = `${request.method} ${new URL(request.url).pathname}`
    const isSet = asked.includes('POST /api/session/factor')
    asked.push(call)
    if (call === 'POST /api/session/factor') return Response.json({ codes: ['1111-2222'] })
    if (call === 'GET /api/session/factor/offer') return Response.json({ ticket: 't', secret: 'AAAA', hash: 'sha1', picture: '' })
    if (call !== 'GET /api/session') return Response.json({})
    if (isSet) await slow
    return Response.json({ name: '程国华', posts: [], duties: [], factorDue: !isSet })
  })
  const router = createRouter({ history: createMemoryHistory(), routes: [{ path: '/:rest(.*)*', component: {} }] })
  await router.push('/factor?then=/inbox')
  const page = mount(SecondFactor, { global: { plugins: [createPinia(), router] } })
  const button = (text: string) => vi.waitUntil(() => page.findAll('button').find(one => one.text() === text))

  await button('启用')
  await page.get('input').setValue('123456')
  await page.get('form').trigger('submit')
  await (await button('我已保存')).trigger('click')
  await flushPromises()
  answerNow()
  await vi.waitUntil(() => router.currentRoute.value.path !== '/factor')

  expect(router.currentRoute.value.path).toBe('/inbox')
  expect(asked).not.toContain('DELETE /api/session')
})
