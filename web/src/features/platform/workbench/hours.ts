import type { Schemas } from '@/api/served'
import { dateText, minuteText, shortText, toMillis } from '@/ui/format'

export type Hours = Schemas['ReadWeekHours']

const HOUR = 3_600_000
const STEP = 4
const hourOf = (at: string, day: string) => Math.min(24, Math.max(0, (toMillis(at) - toMillis(`${day}T00:00:00+08:00`)) / HOUR))

/** Whether the visit began on the day or, according to its record, lasted into it. */
export const touches = (one: Hours, day: string) => dateText(one.startedAt) <= day && day <= dateText(one.endedAt ?? one.startedAt)

/** The hours labelled on the axis: 8 to 20, extended if a visit falls outside them. */
export function ticksOf(visits: readonly Hours[], day: string) {
  const hours = visits.flatMap(one => [one.startedAt, one.endedAt ?? one.startedAt]).map(at => hourOf(at, day))
  const [first, last] = [Math.floor(Math.min(8, ...hours) / STEP), Math.ceil(Math.max(20, ...hours) / STEP)]
  return Array.from({ length: last - first + 1 }, (_, at) => (first + at) * STEP)
}

/** A visit's position on the axis, in per cent, and its hours as text. A visit without a recorded end has no length. */
export function barOf({ startedAt, endedAt }: Hours, day: string, ticks: readonly number[]) {
  const positionOf = (at: string) => 100 * (hourOf(at, day) - ticks[0]!) / (STEP * (ticks.length - 1))
  const formatTime = (at: string) => (dateText(at) === day ? minuteText(at).slice(11) : shortText(at, at))
  return { from: positionOf(startedAt), to: positionOf(endedAt ?? startedAt), text: endedAt ? `${formatTime(startedAt)}–${formatTime(endedAt)}`
    : `${formatTime(startedAt)} 到场` }
}
