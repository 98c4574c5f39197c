import { flushPromises, mount } from '@vue/test-utils'
import { expect, it, vi } from 'vitest'
import TaskWeek from './TaskWeek.vue'

const served = vi.hoisted(() => ({
  act: '',
  week: {
    days: ['2020-01-06', '2099-01-06', '2099-01-07'], allWaiting: 1, planned: [], recorded: [],
    waiting: [{ id: 'task', target: '甲厂', state: 'triaged', priority: 'normal' }],
    people: [{ personId: 'li', name: '李明', unit: '', open: 0, off: ['2099-01-06'] }, { personId: 'wang', name: '王芳', unit: '', open: 0, off: [] }],
  },
}))
vi.mock('vue-router', () => ({ useRoute: () => ({ query: { on: '2099-01-05' } }), useRouter: () => ({}) }))
vi.mock('@/frame/session', () => ({ useSession: () => ({ may: () => true }) }))
vi.mock('@/ui/useLive', () => ({ useLive: vi.fn() }))
vi.mock('./TaskActs.vue', () => ({ default: { name: 'TaskActs', props: ['modelValue', 'task', 'chosen'], render: () => null } }))
vi.mock('@/api/client', async original => ({
  ...await original<object>(),
  get: (path: string) => Promise.resolve(path === '/api/tasks/week' ? served.week : { next: [{ act: served.act }] }),
}))

it.each(['dispatch', 'reassign'])('offers the free days to come, and opens the form to %s with the chosen officer and day', async act => {
  served.act = act
  const page = mount(TaskWeek, { global: { stubs: ['RouterLink', 'PageTitle', 'CountyPicker', 'DeadlineTag'] } })
  await flushPromises()
  expect(page.find('td button').exists()).toBe(false)
  await page.get('aside button').trigger('click')
  const places = page.findAll('td button')
  expect(places.map(place => place.attributes('aria-label'))).toEqual(['2099-01-07 派给李明', '2099-01-06 派给王芳', '2099-01-07 派给王芳'])
  await places[2]!.trigger('click')
  await flushPromises()
  expect(page.getComponent({ name: 'TaskActs' }).props()).toMatchObject({ modelValue: act, chosen: { lead: 'wang', visitOn: '2099-01-07' } })
  page.unmount()
})
