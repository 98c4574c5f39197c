import type { Answer, Schemas } from '@/api/served'
import { dayText } from '@/ui/format'
import { remind } from './remind'
import { isUpkeep, tally, waitedText, whoseOf, type Item } from './rows'
import type { CardLine } from './SideCard.vue'

const MAX_LINES = 3

export function routeLines(trips: readonly Schemas['ReadOwnVisitsTrip'][], open: () => void): CardLine[] {
  const partners = [...new Set(trips.flatMap(trip => trip.partner ?? []))].join('、')
  return trips.length ? [{ lead: `现场检查 ${trips.length} 处`, about: partners && `与${partners}同行`, word: '查看路线', open }] : []
}

export function paperLines(papers: Answer<'/api/field/papers'>['papers'] = [], action?: CardLine['action']): CardLine[] {
  const titles = papers.filter(paper => paper.owner.mine).map(paper => paper.title)
  return titles.length ? [{ lead: `待送达文书 ${titles.length} 份`, about: tally(titles, '份'), path: '/service', action }] : []
}

/** For a head who dispatches: the visits of the day, and who is still free. */
export function rosterLines(week: Schemas['ReadWeekWeek'] | undefined, day: string): CardLine[] {
  const visits = week?.planned.filter(one => one.visitOn === day) ?? []
  if (!week || visits.length + week.allWaiting === 0) return []
  const free = week.people.filter(one => one.inspects && !one.off.includes(day) && !visits.some(visit => visit.crew.includes(one.personId)))
  const about = free.length ? `今天无检查任务的人员：${free.map(one => one.name).join('、')}` : ''
  const lead = [visits.length && `今天安排检查 ${visits.length} 项`, week.allWaiting && `待派发任务 ${week.allWaiting} 项`].filter(Boolean).join('，')
  return [{ lead, about, word: '排班', path: '/tasks/week' }]
}

/** The latest things that wait for others. A later step of the user himself, whose name is `me`, is left out. */
export const waitingLines = (uncounted: Schemas['ListUncountedAnswer'] | undefined, me: string, now: number): CardLine[] =>
  (uncounted?.waiting ?? []).filter(one => !one.next?.awaited.includes(me)).slice(0, MAX_LINES).map(({ item, next, reminded }) => {
    const [step, names] = [next?.step ?? item.step, next?.awaited ?? []]
    const lead = step.startsWith('等待') ? step : `待${names[0] ?? ''}${names.length > 1 ? '等人' : ''}${step}`
    const action = reminded === null ? undefined : { word: reminded ? '今天已提醒' : '提醒', disabled: reminded, run: () => remind([item.id]) }
    return { lead, about: `${waitedText(item, now)} · ${item.kind} · ${whoseOf(item)}`, path: item.path, action }
  })

export const reminderLines = (reminders: Schemas['ListUncountedAnswer']['reminders'] = []): CardLine[] =>
  reminders.map(one => ({ lead: `${one.byName}提醒您${one.step}`, about: `${dayText(one.at)} · ${whoseOf(one)}`, word: '去办理', path: one.path }))

/** The officer's certificate if it ends by `lastDay`, and the devices whose calibration will soon be due. */
export function expiryLines(trips: Schemas['ReadOwnVisitsTrips'] | undefined, coming: readonly Item[] = [], lastDay: string): CardLine[] {
  const endsOn = trips?.certificateTo
  const certificate = trips?.unfit ? { lead: '您目前不能执法', about: trips.unfit }
    : endsOn && endsOn <= lastDay ? { lead: `您的执法证将于${dayText(endsOn)}到期`, about: '请及时换证' } : undefined
  const devices = coming.filter(isUpkeep).slice(0, MAX_LINES)
    .map(item => ({ lead: `检定有效期至${dayText(item.dueAt!)}`, about: item.title, path: item.path }))
  return [...certificate ? [{ ...certificate, word: '去学习', path: '/own-training' }] : [], ...devices]
}
