import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { DAY, isoText, spanText, toMillis } from '@/ui/format'

export type Matter = Schemas['MorningMatter']
export type MorningList = Schemas['ShowMorningAnswer']
export type Decision = 'ask' | 'clue' | 'normal' | 'reopen'
/** The fields of a matter that are needed to draw its curves. */
export type Drawn = Pick<Matter, 'outletId' | 'factor' | 'hits'>

export const needsDecision = (matter: Matter) => ['contradicted', 'unanswered', 'answered', 'unasked'].includes(matter.stage)

export const decisionWords: Record<Decision, string> = { ask: '向企业核实', clue: '转线索', normal: '属正常', reopen: '撤回结论' }
export const followsOf = (list: MorningList): Record<Decision, string> => ({
  ask: `问题已拟定，企业应在 ${list.answerHours} 小时内答复。无账号的企业无法查看，请电话核实。`,
  clue: '附上曲线、理由和答复，交执法人员核查，不通知企业。',
  normal: '须填写理由；到期前不再列出，幅度变大或超标时提前恢复。',
  reopen: '如认定有误，撤回后重新列出。',
})

/** The decisions available for a matter, with the usual next step first. */
export function decisionsOf({ stage, draft, question, normal }: Matter): Decision[] {
  if (stage === 'clue') return []
  if (stage === 'normal') return ['reopen', 'normal']
  const ask: Decision[] = draft && (!question || question.answeredAt) ? ['ask'] : []
  const next: Decision[] = stage === 'unasked' ? [...ask, 'clue', 'normal'] : stage === 'answered' ? ['normal', ...ask, 'clue'] : ['clue', ...ask, 'normal']
  return normal ? [...next, 'reopen'] : next
}

/** The short note shown below a matter's stage. */
export function noteOf({ stage, question, normal, mayBeClue, score }: Matter, now: number) {
  if (stage === 'clue' || stage === 'settled') return ''
  if (normal && (normal.worse || stage === 'normal')) return normal.worse ? '变重，提前恢复' : `至 ${normal.lastDay.slice(5)}`
  if (!question) return mayBeClue ? `得分 ${score.toFixed(2)}` : '先向企业核实'
  if (question.answeredAt) return `称${question.cause}`
  const left = toMillis(question.dueAt) - now
  return `${left < 0 ? '已过' : '剩'} ${spanText(Math.abs(left))}`
}

const FLOW_CODES = ['w00000', 'a00000', 'a01011']

/** A curve covers the 30 days for which recurrences are counted, and the three days before them. */
const MAX_CURVE_DAYS = 33

/** Loads the hourly values of the flagged factor and of the flow, from some days before the first hit until some days after the last. */
export async function curvesOf(matter: Drawn) {
  const to = Math.min(Date.now(), Math.max(...matter.hits.map(hit => toMillis(hit.to))) + 7 * DAY)
  const from = Math.max(to - MAX_CURVE_DAYS * DAY, toMillis(matter.hits[0]!.from) - 3 * DAY)
  const { factors } = await get('/api/readings/series', { outlet: matter.outletId, kind: 'hour', from: isoText(from), to: isoText(to), value: 'judged' })
  const factorsWithData = factors.filter(one => one.points.length > 0)
  const own = factorsWithData.find(one => one.code === matter.factor) ?? factorsWithData.find(one => one.limits.length > 0) ?? factorsWithData[0]
  return { from, own, flow: factorsWithData.find(one => one !== own && FLOW_CODES.includes(one.code)) }
}
export type Curves = Awaited<ReturnType<typeof curvesOf>>

/** The hits of the factor that is drawn. */
export const drawnHits = ({ hits, factor }: Drawn) => hits.filter(hit => hit.factor === factor || !hit.factor)

/** The periods to shade on curves that begin at `start`. Overlapping hits are merged, because one band for each check would darken the same hours. */
export function periodsOf(matter: Drawn, start: number) {
  const periods: { from: number, to: number }[] = []
  for (const hit of drawnHits(matter).filter(one => toMillis(one.to) > start)) {
    const [from, to, last] = [Math.max(start, toMillis(hit.from)), toMillis(hit.to), periods.at(-1)]
    if (last && from <= last.to) last.to = Math.max(last.to, to)
    else periods.push({ from, to })
  }
  return periods
}

/** The mean during the hits (`then`) and the mean of the other hours (`otherwise`); undefined if either has no values. */
export function meansOf(factor: Curves['own'], matter: Drawn) {
  const hits = drawnHits(matter)
  const isWithinHit = (at: string) => hits.some(hit => toMillis(at) >= toMillis(hit.from) && toMillis(at) < toMillis(hit.to))
  const [then, otherwise] = [true, false].map(wanted => {
    const values = factor?.points.flatMap(point => (point.value !== null && isWithinHit(point.at) === wanted ? [point.value] : [])) ?? []
    return values.length ? values.reduce((sum, value) => sum + value, 0) / values.length : undefined
  })
  return then === undefined || otherwise === undefined ? undefined : { then, otherwise }
}
