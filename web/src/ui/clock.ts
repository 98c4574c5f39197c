import { DAY, dateText, dayText, spanText, toMillis, type Instant } from './format'

export type ClockState = 'in-time' | 'near' | 'overdue' | 'paused' | 'done' | 'none'

export interface ClockReading {
  state: ClockState
  word: string
  /** Month and day of the last day, in Beijing; only beside a word that counts whole days. */
  day?: string
}

const HOUR = DAY / 24
// How long before its end a term of hours counts as near, when its beginning is not known.
const LAST_HOURS = 3 * HOUR

/** By how many days something was done after its last day; 0 when in time or when either day is not known. */
export const daysLate = (due: string | null | undefined, done: string | null | undefined) =>
  due && done ? Math.max(0, Math.round((toMillis(done) - toMillis(due)) / DAY)) : 0

// Terms of days are counted by the calendar, the same from morning to evening: on 24 December, 31 December is 7 days away.
function describeSpan(prefix: string, now: number, end: number): Omit<ClockReading, 'state'> {
  const size = Math.abs(end - now)
  // Rounds down to whole hours, so that 1 h 40 min left is never shown as two hours.
  if (size < 2 * DAY) return { word: `${prefix} ${spanText(size < HOUR ? size : size - size % HOUR)}` }
  const days = Math.abs(toMillis(dateText(end - 1)) - toMillis(dateText(now))) / DAY
  return { word: `${prefix} ${days} 天`, day: dayText(end - 1).replace(/^\d+年/, '') }
}

/**
 * Reads a deadline. The last tenth of its time is near, and so is the last day; of a short term only the last quarter.
 * A date without a time ends with that day (24:00 Beijing).
 */
export function readClock(
  due: Instant | null | undefined, now: number, how: { since?: Instant | null, paused?: boolean, done?: boolean, late?: number | null } = {},
): ClockReading {
  if (how.done) return how.late ? { state: 'overdue', word: `逾期 ${how.late} 天办结` } : { state: 'done', word: '已结束' }
  if (how.paused) return { state: 'paused', word: '已暂停' }
  if (due === null || due === undefined) return { state: 'none', word: '无时限' }
  const dateOnly = typeof due === 'string' && /^\d{4}-\d{2}-\d{2}$/.test(due)
  const end = toMillis(due) + (dateOnly ? DAY : 0)
  if (Number.isNaN(end)) return { state: 'none', word: '无时限' }
  const millisLeft = end - now
  if (millisLeft < 0) return { state: 'overdue', ...describeSpan('逾期', now, end) }
  const termLength = how.since === null || how.since === undefined ? 0 : end - toMillis(how.since)
  const endsWithDay = dateText(end - 1000) !== dateText(end + 1000)
  const nearMillis = termLength > 0 ? Math.max(Math.min(DAY, termLength / 4), termLength / 10) : endsWithDay ? DAY : LAST_HOURS
  return millisLeft <= nearMillis
    ? { state: 'near', ...describeSpan('临近，剩', now, end) }
    : { state: 'in-time', ...describeSpan('剩', now, end) }
}
