import { get } from '@/api/client'
import { DAY, dayText, thisYear, today, toMillis } from '@/ui/format'

/** One line of 本季度进度. Its figures come from the same API as the page that it opens, so the two cannot differ. */
export interface Progress { name: string, path: string, done: number, total: number, expected?: number, say: string }

const describePace = (done: number, expected: number) => (done === expected ? '与计划持平' : `比计划${done > expected ? '快' : '慢'} ${Math.abs(done - expected)} 家`)
const thisQuarter = () => Math.floor((Number(today().slice(5, 7)) - 1) / 3)
const quarterStart = (at: number) => (at > 3 ? `${thisYear() + 1}-01-01` : `${thisYear()}-${String(at * 3 + 1).padStart(2, '0')}-01`)
const sum = (numbers: number[]) => numbers.reduce((all, one) => all + one, 0)

async function readDraws(): Promise<Progress[]> {
  const { items } = await get('/api/draws', { state: 'drawn', size: 2 })
  return Promise.all(items.map(async draw => {
    const { all: { done, total, expected } } = await get(`/api/draws/${draw.id}/progress`)
    const year = draw.year === thisYear() ? '' : `${draw.year}年`
    const isOnlyDraw = items.every(other => other === draw || other.year !== draw.year || other.quarter !== draw.quarter)
    const name = isOnlyDraw ? `${year}第${draw.quarter}季度双随机` : `${year}双随机${draw.number.replace(/^.*〕/, '')}`
    return { name, path: `/draws/${draw.id}`, done, total, expected, say: describePace(done, expected) }
  }))
}

async function readPlan(): Promise<Progress[]> {
  const yearPlan = (await get('/api/year-plans', { state: 'approved' })).items.find(one => one.year === thisYear())
  if (!yearPlan) return []
  const total = sum(yearPlan.lines.map(line => line.quarters[thisQuarter()] ?? 0))
  const done = sum((await get(`/api/year-plans/${yearPlan.id}/progress`)).map(line => line.done[thisQuarter()] ?? 0))
  const [first, end] = [toMillis(quarterStart(thisQuarter())), toMillis(quarterStart(thisQuarter() + 1))]
  const expected = Math.floor(total * (toMillis(today()) - first) / (end - first))
  return [{ name: '年度计划检查', path: `/year-plans/${yearPlan.id}`, done, total, expected, say: describePace(done, expected) }]
}

async function readCampaigns(): Promise<Progress[]> {
  const [{ items }, totals] = await Promise.all([get('/api/campaigns', { state: 'running', size: 2 }), get('/api/campaigns/totals')])
  return items.flatMap(one => totals.filter(each => each.campaignId === one.id).map(({ done, points }) => ({
    name: one.title, path: `/campaigns/${one.id}`, done, total: points, say: one.until === today() ? '今天须查完' : `${dayText(toMillis(one.until) + DAY - 1)}结束`,
  })))
}

async function readComplaints(): Promise<Progress[]> {
  const days = { from: quarterStart(thisQuarter()), to: today() }
  const [all, open] = await Promise.all([get('/api/complaints', { ...days, size: 1 }), get('/api/complaints', { ...days, size: 1, state: 'open' })])
  const path = `/complaints?from=${days.from}&to=${days.to}`
  return [{ name: '信访举报办结', path, done: all.total - open.total, total: all.total, say: open.total ? `${open.total} 件未办结` : '都已办结' }]
}

async function readProblems(): Promise<Progress[]> {
  const days = { from: quarterStart(thisQuarter()), to: today() }
  const { total, counts } = await get('/api/problems', { ...days, size: 1 })
  const done = counts?.closed ?? 0
  const toClose = total - (counts?.withdrawn ?? 0)
  return [{ name: '交办问题销号', path: `/problems?from=${days.from}&to=${days.to}`, done, total: toClose, say: toClose > done ? `${toClose - done} 件未销号` : '都已销号' }]
}

export const readProgress = async () =>
  (await Promise.all([readDraws(), readPlan(), readCampaigns(), readComplaints(), readProblems()])).flat().filter(line => line.total > 0)
