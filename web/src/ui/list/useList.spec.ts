import { flushPromises, mount } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { defineComponent, h } from 'vue'
import { createMemoryHistory, createRouter } from 'vue-router'
import { useDivisions } from '@/frame/divisions'
import { useList, type ListHow } from './useList'

const asked: URL[] = []
let counts = {}

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  setActivePinia(createPinia())
  localStorage.clear()
  asked.length = 0
  vi.stubGlobal('fetch', async (request: Request) => {
    asked.push(new URL(request.url))
    return new Response(JSON.stringify({ items: [], total: 60, page: 1, size: 20, counts }), { headers: { 'Content-Type': 'application/json' } })
  })
})
afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

const last = () => Object.fromEntries(asked.at(-1)!.searchParams)

async function show(at = '/sources', how: Partial<ListHow> = {}) {
  const router = createRouter({ history: createMemoryHistory(), routes: [{ path: '/:rest(.*)*', component: { render: () => h('i') } }] })
  await router.push(at)
  let list!: ReturnType<typeof useList>
  const page = mount(defineComponent(() => {
    list = useList({ name: 'sources', path: '/api/sources', initial: { q: '' }, states: [{ key: 'over' }], byDivision: true, ...how })
    return () => h('i')
  }), { global: { plugins: [router] } })
  await flushPromises()
  return { list, page, router }
}

async function settle() {
  await vi.advanceTimersByTimeAsync(300)
  await flushPromises()
}

it('a filter is asked once typing rests, and from the first page', async () => {
  const { list } = await show()
  list.page.value = 3
  await flushPromises()
  expect(last()).toMatchObject({ page: '3', size: '20' })
  list.filter.q = 'q'
  await vi.advanceTimersByTimeAsync(100)
  list.filter.q = 'qq'
  const before = asked.length
  await settle()
  expect(last()).toMatchObject({ q: 'qq', page: '1' })
  expect(asked.length - before).toBeLessThanOrEqual(2)
})

it('filters, state and sorting are found again next time; an unknown state is not', async () => {
  const first = await show()
  Object.assign(first.list.filter, { q: 'qq' })
  first.list.state.value = 'over'
  first.list.sort.value = '-name'
  first.list.size.value = 50
  await settle()
  first.page.unmount()
  await show()
  expect(last()).toMatchObject({ q: 'qq', state: 'over', sort: '-name', size: '50' })
  await show('/sources', { states: [{ key: 'other' }] })
  expect(last()).not.toHaveProperty('state')
})

it('a link with a query shows just those rows, whatever was remembered', async () => {
  const first = await show()
  first.list.filter.q = 'abc'
  await settle()
  first.page.unmount()
  await show('/sources?state=over&industry=3011')
  expect(last()).toMatchObject({ state: 'over', industry: '3011' })
  expect(last()).not.toHaveProperty('q')
})

it('what is chosen stands in the address, also when it was remembered', async () => {
  const first = await show()
  Object.assign(first.list.filter, { q: 'qq', industry: '3011' })
  first.list.state.value = 'over'
  await settle()
  expect(first.router.currentRoute.value.query).toEqual({ q: 'qq', industry: '3011', state: 'over' })
  const before = asked.length
  await settle()
  expect(asked.length).toBe(before)
  first.page.unmount()
  const second = await show()
  expect(second.router.currentRoute.value.query).toEqual({ q: 'qq', industry: '3011', state: 'over' })
  second.list.reset()
  await settle()
  expect(second.router.currentRoute.value.query).toEqual({})
})

it('the region chosen in the frame narrows the list, unless it goes by none', async () => {
  useDivisions().choose('611002')
  await show()
  expect(last()).toMatchObject({ division: '611002' })
  await show('/sources', { byDivision: false })
  expect(last()).not.toHaveProperty('division')
})

it('resetting brings the first sight back', async () => {
  const { list } = await show('/sources?state=over&industry=3011')
  expect(list.filtered.value).toBe(true)
  list.reset()
  await settle()
  expect(list.filtered.value).toBe(false)
  expect(last()).toEqual({ page: '1', size: '20' })
})

it('resetting leaves what says which list it is', async () => {
  const { list, router } = await show('/sources?measure=fines&industry=3011', { keptFilters: ['measure'] })
  list.reset()
  await settle()
  expect(list.filtered.value).toBe(false)
  expect(router.currentRoute.value.query).toEqual({ measure: 'fines' })
})

it('the page stands in the address, and is found again after a reload', async () => {
  const first = await show('/sources?q=qq')
  first.list.page.value = 3
  await settle()
  expect(first.router.currentRoute.value.query).toEqual({ q: 'qq', page: '3' })
  first.page.unmount()
  await show('/sources?q=qq&page=3')
  await settle()
  expect(last()).toMatchObject({ q: 'qq', page: '3' })
})

async function showWork(found: object, at = '/complaints') {
  counts = found
  const shown = await show(at, { states: [{ key: 'unfinished', across: true }, { key: 'over' }], opening: 'unfinished', sort: 'deadline' })
  await settle()
  return { ...shown, seen: () => [last().state, shown.router.currentRoute.value.query] }
}

it('opens on the unfinished rows, searches in all rows, and keeps 全部 in the address but not for next time', async () => {
  const { list, seen, page } = await showWork({ unfinished: 3, all: 60 })
  expect([...seen(), last().sort, list.filtered.value]).toEqual(['unfinished', {}, 'deadline', false])
  for (const [change, expected] of [
    [() => { list.filter.q = '粉尘' }, [undefined, { q: '粉尘' }]],
    [() => Object.assign(list.filter, { q: '', kind: 'dust' }), ['unfinished', { kind: 'dust', state: 'unfinished' }]],
    [() => { list.reset(); list.state.value = '' }, [undefined, { state: 'all' }]],
  ] as const) {
    change()
    await settle()
    expect(seen()).toEqual(expected)
  }
  page.unmount()
  expect((await showWork(counts)).seen()).toEqual(['unfinished', {}])
})

it.each([
  ['nothing is unfinished', { unfinished: 0, all: 60 }, '/complaints'], ['there are only a few', { unfinished: 1, all: 5 }, '/complaints'],
  ['a link has a filter', { unfinished: 3, all: 60 }, '/complaints?kind=dust'], ['a link asks for all', { unfinished: 3, all: 60 }, '/complaints?state=all'],
])('shows all rows if %s', async (_, found, at) => {
  const { seen, router } = await showWork(found, at)
  expect([seen()[0], router.currentRoute.value.fullPath]).toEqual([undefined, at])
})

it('opens on what its name promises, unless a link asks for something else', async () => {
  const { list, router } = await show('/cases?state=over', { opensOn: { underway: 'true' } })
  expect(last().underway).toBeUndefined()
  await router.push('/cases')
  await settle()
  expect([last().underway, last().state, list.filtered.value]).toEqual(['true', undefined, false])
  list.filter.underway = ''
  await settle()
  await settle()
  expect(last().underway).toBeUndefined()
})
