import { flushPromises, mount } from '@vue/test-utils'
import ElementPlus from 'element-plus'
import { expect, it, vi } from 'vitest'
import AnswerForm from './AnswerForm.vue'

vi.mock('vue-router', () => ({ useRouter: () => ({ push: vi.fn() }) }))
vi.mock('@/frame/usePage', () => ({ usePage: () => ({ param: () => 'first', close: vi.fn() }) }))

it('sends no order its answer again after another has failed', async () => {
  const answered: string[] = []
  let hasFailed = false
  const orderOf = (id: string) => ({ id, version: 1, state: answered.includes(id) ? 'answered' : 'issued', outletName: '总排口', summary: '', answers: [] })
  vi.stubGlobal('fetch', (request: Request) => {
    const id = new URL(request.url).pathname.split('/')[3]
    if (request.method === 'GET') return Promise.resolve(Response.json(id ? orderOf(id) : { items: ['second', 'third'].map(orderOf), total: 2 }))
    if (id === 'third' && !hasFailed) {
      hasFailed = true
      return Promise.resolve(new Response(null, { status: 503 }))
    }
    answered.push(id!)
    return Promise.resolve(new Response(null, { status: 204 }))
  })
  const page = mount(AnswerForm, { global: { plugins: [ElementPlus], stubs: { DeadlineTag: true, CodeLink: true } }, attachTo: document.body })
  await vi.waitFor(() => expect(page.text()).toContain('同时反馈'))
  const form = page.findComponent({ name: 'FormPage' })
  Object.assign(form.props('modelValue') as object, { cause: 'fault', text: '设备故障', measures: '已经修复', also: ['second', 'third'] })
  await page.find('form').trigger('submit')
  await vi.waitFor(() => expect(page.find('[role=alert]').exists()).toBe(true))
  expect(page.text()).toContain('本单的反馈已提交')
  await page.find('form').trigger('submit')
  await flushPromises()
  await vi.waitFor(() => expect(answered).toEqual(['first', 'second', 'third']))
  page.unmount()
})
