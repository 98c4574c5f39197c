import type { Schemas } from '@/api/served'
import { DAY, dateText, toMillis } from '@/ui/format'

export type Look = 'counted' | 'more' | 'free' | 'bad' | 'event'

/** A range of days in Beijing time that share one meaning, both ends included. */
export interface Span { from: string, to: string, word: string, look: Look }
export interface Day { day: string, word: string, look: Look }

/** The maximum number of days drawn. */
const MAX_DAYS = 732

export const later = (day: string, days: number) => dateText(toMillis(day) + days * DAY)

/** Every day from the first span to the last. Each day takes the label of the first span that contains it, or `between` if no span does. */
export function daysOf(spans: readonly Span[], between: string): Day[] {
  const validSpans = spans.filter(span => span.from <= span.to)
  const last = validSpans.map(span => span.to).sort().pop() ?? ''
  const days: Day[] = []
  for (let day = validSpans.map(span => span.from).sort()[0]; day && day <= last && days.length < MAX_DAYS; day = later(day, 1)) {
    const at = day
    const span = validSpans.find(one => one.from <= at && at <= one.to)
    days.push({ day, word: span?.word ?? between, look: span?.look ?? 'free' })
  }
  return days
}

/** The days of a daily fine: each round from the day after the service of its order. */
export const spansOfRounds = (rounds: readonly { servedOn: string | null, foundOn: string | null, days: number }[]): Span[] => [
  ...rounds.flatMap((round, at): Span[] => round.servedOn
    ? [{ from: later(round.servedOn, 1), to: later(round.servedOn, round.days), word: `第${at + 1}轮计罚`, look: at % 2 ? 'more' : 'counted' }] : []),
  ...rounds.flatMap((round): Span[] => round.servedOn ? [{ from: round.servedOn, to: round.servedOn, word: '送达当日，不计', look: 'event' }] : []),
  ...rounds.flatMap((round): Span[] => round.foundOn ? [{ from: round.foundOn, to: round.foundOn, word: '不计', look: 'free' }] : []),
]

type Curb = Pick<Schemas['ListCurbsRow'], 'inEffectAt' | 'state' | 'endsOn' | 'endedOn' | 'followedUpOn' | 'dueAt'>

/** The days of a limit or stop of production and of its follow-up. As in their clocks, the day from which each runs is not counted. */
export function spansOfCurb({ inEffectAt, state, endsOn, endedOn, followedUpOn, dueAt }: Curb, word: string, today: string): Span[] {
  if (!inEffectAt) return []
  const servedDay = dateText(inEffectAt)
  const followUpDay = followedUpOn ?? (state === 'lifted' && dueAt ? dateText(dueAt) : undefined)
  const spans: Span[] = [
    { from: servedDay, to: servedDay, word: '送达当日，不计', look: 'event' },
    { from: later(servedDay, 1), to: endedOn ? later(endedOn, -1) : endsOn ?? today, word, look: 'counted' },
  ]
  if (endedOn) spans.push({ from: endedOn, to: endedOn, word: '解除当日，不计', look: 'event' })
  if (endedOn && followUpDay) spans.push({ from: later(endedOn, 1), to: followUpDay, word: followedUpOn ? '解除至跟踪检查' : '解除至跟踪检查期满', look: 'more' })
  return spans
}
