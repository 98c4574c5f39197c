import type { Schemas } from '@/api/served'
import { dateText } from '@/ui/format'
import { now } from '../link/clock'
import type { Job } from './pack'

/** One factor of one outlet with its hours beyond the limit, and the worst of them. */
export interface Series { outlet: Schemas['SiteDataOutfall'], factor: Schemas['SiteDataCurve'], over: number, worst?: number }

/** Every series that has a limit and a value: first those with most hours beyond the limit, then those that the clue names. A daily limit does not apply to an
 * hourly value. */
export function seriesOf(job: Job): Series[] {
  const all = job.outlets.flatMap(outlet => outlet.factors.filter(factor => factor.bound && factor.hours.some(hour => hour !== null)).map(factor => {
    const { lower, upper, byHour } = factor.bound!
    const excessOf = (value: number) => Math.max(value - upper, (lower ?? -Infinity) - value)
    const over = factor.hours.filter((hour): hour is number => byHour && hour !== null && excessOf(hour) > 0)
    return { outlet, factor, over: over.length, worst: over.sort((one, other) => excessOf(other) - excessOf(one))[0] }
  }))
  const hoursAbove = ({ factor }: Series) => factor.hours.filter(hour => hour !== null && hour > factor.bound!.upper).length
  const isNamed = ({ factor }: Series) => Number(!!job.cause && job.facts.includes(factor.name))
  return all.sort((one, other) => other.over - one.over || hoursAbove(other) - hoursAbove(one) || isNamed(other) - isNamed(one))
}

/** Summarises a site in one sentence. Missing data is never reported as "nothing unusual". */
export function headline(job: Job) {
  const [first] = seriesOf(job)
  const overdueCount = job.look?.problems.filter(one => one.by && one.by < dateText(now())).length
  const [doubt, ...others] = job.look?.doubts ?? []
  if (first?.over) return `近三天${first.factor.name}有 ${first.over} 个小时超出限值`
  if (job.look?.over.length) return `近七天有 ${job.look.over.length} 天超出限值`
  if (job.cause) return job.cause.words
  if (doubt) return doubt.title + (others.length ? `，另有 ${others.length} 个数据疑点` : '')
  if (overdueCount) return `${overdueCount} 项整改已逾期`
  if (job.look?.problems.length) return `此前发现的 ${job.look.problems.length} 个问题尚未销号`
  if (job.look?.complaints.length) return `附近有 ${job.look.complaints.length} 件投诉`
  if (!first && job.outlets.some(outlet => outlet.factors.some(factor => factor.bound))) return '近三天无有效的自动监测数据'
  if (first?.factor.hours.some(hour => hour !== null && hour > first.factor.bound!.upper)) return `${first.factor.name}部分小时值高于日均值限值`
  return job.look ? '无异常，请按清单检查' : '按清单查'
}
