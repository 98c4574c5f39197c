import { flushPromises, mount } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { createMemoryHistory, createRouter } from 'vue-router'
import type { RowOf } from '@/api/served'
import ListPage from './ListPage.vue'
import type { Column } from './list/columns'
import { summaryKey } from './list/summary'

type Row = Pick<RowOf<'/api/reminders'>, 'id' | 'enterpriseName' | 'kind' | 'hoursLeft'>

const asked: URL[] = []
let total = 0
const columns: Column<Row>[] = [
  { key: 'enterpriseName', label: '企业名称', sort: true },
  { key: 'hoursLeft', label: '化学需氧量', unit: 'mg/L', kind: 'number', none: '缺失' },
  { key: 'kind', label: '苗头', kind: 'state', words: { rising: { word: '连续上升', tone: 'bad' } } },
]
const rows: Row[] = [
  { id: '1', enterpriseName: '清泉污水处理厂', kind: 'rising', hoursLeft: 1234.5 },
  { id: '2', enterpriseName: '青峰水泥', kind: 'rising', hoursLeft: null },
]

beforeEach(() => {
  setActivePinia(createPinia())
  localStorage.clear()
  asked.length = 0
  total = 22
  vi.stubGlobal('EventSource', class { close = vi.fn() })
  vi.stubGlobal('fetch', async (request: Request) => {
    asked.push(new URL(request.url))
    return new Response(JSON.stringify({ items: rows, total, page: 1, size: 20, counts: { unseen: total } }), {
      headers: { 'Content-Type': 'application/json' },
    })
  })
})
const shown: { unmount: () => void }[] = []
afterEach(() => {
  // An open list would go on listening for live signals.
  for (const page of shown.splice(0)) page.unmount()
  vi.unstubAllGlobals()
})

async function show(at = '/sources', hidden = false, provide = {}) {
  const router = createRouter({ history: createMemoryHistory(), routes: [{ path: '/:rest(.*)*', component: { template: '<i/>' } }] })
  await router.push(at)
  const page = mount(ListPage<'/api/reminders', Row>, {
    props: {
      name: 'reminders', title: '苗头提醒', path: '/api/reminders', lead: ({ counts }) => `${counts.unseen} 条未查看。请提醒企业。`,
      columns: [...columns, { key: 'note', label: '备注', text: () => null }], states: [{ key: 'unseen', word: '企业未查看', hidden }, { key: 'seen', word: '企业已查看' }],
    },
    global: { plugins: [router], provide }, attachTo: document.body,
  })
  shown.push(page)
  await flushPromises()
  return page
}

it('shows what the server answers: names, figures, states by their word, and no blank cell', async () => {
  const text = (await show()).text()
  for (const word of ['清泉污水处理厂', '化学需氧量（mg/L）', '1,234.5', '缺失', '连续上升', '企业未查看22']) expect(text).toContain(word)
})

it('shows its leading rows below another list, whatever was searched in it last, and only tells its page when it has none', async () => {
  await show('/sources?q=青峰').then(page => page.find('.search input').setValue('清泉'))
  const totals: number[] = []
  const summarize = () => show('/sources', false, { [summaryKey]: (count: number) => totals.push(count) })
  expect((await summarize()).text()).toMatch(/^苗头提醒查看全部 22 条.*清泉污水处理厂1,234.5连续上升/)
  // The full list is still open, and its search may be sent at any moment.
  expect(asked.filter(url => url.searchParams.get('size') === '3').map(url => url.searchParams.get('q'))).toEqual([null])
  total = 0
  expect((await summarize()).text()).toBe('')
  expect(totals).toEqual([22, 0])
})

it('leads with the sentence of its page until it is filtered, and leaves out a column in which no row has a value', async () => {
  expect((await show()).find('.list-lead b').text()).toBe('22 条未查看。')
  total = rows.length
  const page = await show('/sources?q=青峰')
  expect([page.find('.list-lead').exists(), page.text().includes('备注'), page.text().includes('化学需氧量')]).toEqual([false, false, true])
})

it('counts a state without a tab under 全部', async () => {
  const text = (await show('/sources', true)).text()
  expect(text).toContain('全部22')
  expect(text).not.toContain('企业未查看2')
  expect(text, 'a state without rows').not.toContain('企业已查看')
})

it('has a tab for a state without rows while that state is chosen', async () => {
  expect((await show('/sources?state=seen')).text()).toContain('企业已查看0')
})

it('leaves out tabs, search and pager for five rows, and brings the first two back on request', async () => {
  const parts = (page: Awaited<ReturnType<typeof show>>) => ['[role=tablist]', '.search', '.el-pager'].map(part => page.find(part).exists())
  total = 5
  const page = await show()
  expect(parts(page)).toEqual([false, false, false])
  await page.findAll('button').find(button => button.text() === '筛选')!.trigger('click')
  expect(parts(page)).toEqual([true, true, false])
})

it('tells a refusal with its code and offers to try again', async () => {
  vi.stubGlobal(
    'fetch',
    async () =>
      new Response(JSON.stringify({ title: '磁盘已满，暂时不能查询', code: 'disk-full' }), { status: 503, headers: { 'Content-Type': 'application/problem+json' } }),
  )
  const text = (await show()).text()
  expect(text).toContain('磁盘已满')
  expect(text).toContain('错误代码')
  expect(text).toContain('重试')
})

it('exports all columns unless only the shown ones are asked for, and names the tab and a filter of the link', async () => {
  // A click on the link of the file would make the test's window leave its address.
  const click = vi.spyOn(HTMLAnchorElement.prototype, 'click').mockReturnValue()
  const save = (await show('/sources?state=unseen&enterpriseId=7')).findComponent({ name: 'ListTools' }).props('save') as
    (format: string, onlyShown: boolean) => Promise<void>
  const exported = async (onlyShown: boolean) => {
    await save('xlsx', onlyShown)
    return asked.filter(url => url.pathname.endsWith('/export')).pop()!.searchParams
  }
  const whole = await exported(false)
  expect([whole.get('columns') ?? '', whole.get('conditions')]).toEqual(['', '企业未查看，另有筛选条件'])
  expect((await exported(true)).get('columns')).toBe('enterpriseName,hoursLeft,kind,note')
  expect(click).toHaveBeenCalledTimes(2)
  click.mockRestore()
})
