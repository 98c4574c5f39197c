import { expect, it } from 'vitest'
import type { Schemas } from '@/api/served'
import { expiryLines, paperLines, reminderLines, rosterLines, routeLines, waitingLines } from './cards'
import type { Item } from './rows'

const [day, nextDay] = ['2026-12-18', '2026-12-19']
const now = Date.parse('2026-12-18T10:00:00+08:00')
const item = (more: Partial<Item> = {}) =>
  ({ id: '1', kind: '任务', type: 'task', title: '凌云水泥', step: '审批', arrivedAt: '2026-12-18T08:00:00+08:00', dueAt: null, path: '/it', ...more }) as Item

it('calls free who inspects, is not off that day and is in no crew of that day', () => {
  const person = (name: string, off: string[] = [], inspects = true) => ({ personId: name, name, off, inspects })
  const people = [person('甲'), person('乙', [day]), person('丙', [nextDay]), person('丁', [], false), person('戊')]
  const planned = [{ visitOn: day, crew: ['甲'] }, { visitOn: nextDay, crew: ['戊'] }]
  const lines = (more: object) => rosterLines({ people, planned, allWaiting: 0, ...more } as unknown as Schemas['ReadWeekWeek'], day)
  expect(lines({})).toMatchObject([{ lead: '今天安排检查 1 项', about: '今天无检查任务的人员：丙、戊' }])
  expect(lines({ people: people.slice(0, 2), allWaiting: 2 })).toMatchObject([{ lead: '今天安排检查 1 项，待派发任务 2 项', about: '' }])
  expect(lines({ planned: [], allWaiting: 1 })).toMatchObject([{ lead: '待派发任务 1 项' }])
  expect([lines({ planned: planned.slice(1) }), rosterLines(undefined, day)]).toEqual([[], []])
})

it('names each partner once, and counts only the papers that are the user\'s own', () => {
  const route = (...partners: (string | null)[]) => routeLines(partners.map(partner => ({ partner })) as Schemas['ReadOwnVisitsTrip'][], () => {})
  expect(route('甲', null, '乙', '甲')).toMatchObject([{ lead: '现场检查 4 处', about: '与甲、乙同行' }])
  expect(route(null)).toMatchObject([{ about: '' }])
  const papers = (...mine: boolean[]) => paperLines(mine.map(one => ({ title: '决定书', owner: { mine: one } })) as unknown as Parameters<typeof paperLines>[0])
  expect(papers(true, false, true)).toMatchObject([{ lead: '待送达文书 2 份', about: '决定书 2 份' }])
  expect([route(), papers(false)]).toEqual([[], []])
})

it('shows three things that wait for others, and offers a reminder once a day', () => {
  const wait = (awaited: string[] | null, reminded: boolean | null, step = '审核') => ({ item: item(), next: awaited && { step, awaited }, reminded })
  const lines = (...waiting: object[]) => waitingLines({ waiting } as unknown as Schemas['ListUncountedAnswer'], '我', now)
  const three = lines(wait(['甲', '我'], false), wait(['甲'], false), wait(['甲', '乙'], true), wait(null, null), wait(['丙'], false))
  expect(three.map(line => line.lead)).toEqual(['待甲审核', '待甲等人审核', '待审批'])
  expect(three).toMatchObject([
    { about: '已等 2 小时 · 任务 · 凌云水泥', action: { word: '提醒', disabled: false } }, { action: { word: '今天已提醒', disabled: true } }, { action: undefined },
  ])
  expect(lines(wait(['甲'], null, '等待缴款'))[0]!.lead).toBe('等待缴款')
  const reminders = [{ byName: '甲', step: '审批', at: day, title: '凌云水泥', path: '/it' }] as unknown as Parameters<typeof reminderLines>[0]
  expect(reminderLines(reminders)).toMatchObject([{ lead: '甲提醒您审批', path: '/it' }])
})

it('warns of a certificate that ends by the last day, of an officer who is unfit, and of three devices', () => {
  const leads = (certificateTo: string | null, unfit: string | null = null, coming: Item[] = []) =>
    expiryLines({ items: [], certificateTo, unfit }, coming, day).map(line => line.lead.replace('2026年', ''))
  expect([leads(day), leads(nextDay), leads(null), leads(day, '证件已暂扣')]).toEqual([['您的执法证将于12月18日到期'], [], [], ['您目前不能执法']])
  const devices = [20, 21, 22, 23].map(due => item({ type: 'equipment', dueAt: `2026-12-${due}` }))
  expect(leads(null, null, [item({ dueAt: day }), item({ type: 'equipment' }), ...devices])).toEqual([20, 21, 22].map(due => `检定有效期至12月${due}日`))
})
