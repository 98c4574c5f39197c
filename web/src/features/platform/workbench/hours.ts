import type { Schemas } from '@/api/served'
import { dateText, minuteText, shortText, toMillis } from '@/ui/format'

export type Hours = Schemas['ReadWeekHours']

const HOUR = 3_600_000
const STEP = 4
const hourOf = (at: string, day: string) => Math.min(24, Math.max(0, (toMillis(at) - toMillis(`${day}T00:00:00+08:00`)) / HOUR))

/** The visit began on the day, or its record says that it lasted into it. */
export const touches = (one: Hours, day: string) => dateText(one.startedAt) <= day && day <= dateText(one.endedAt ?? one.startedAt)

/** The hours that the axis names: 8 to 20, and further where a visit lies outside them. */
export function ticksOf(all: readonly Hours[], day: string) {
  const hours = all.flatMap(one => [one.startedAt, one.endedAt ?? one.startedAt]).map(at => hourOf(at, day))
  const [first, last] = [Math.floor(Math.min(8, ...hours) / STEP), Math.ceil(Math.max(20, ...hours) / STEP)]
  return Array.from({ length: last - first + 1 }, (_, at) => (first + at) * STEP)
}

/** Where a visit lies on the axis, in per cent, and its hours in words. Without a recorded end it has no length. */
export function barOf({ startedAt, endedAt }: Hours, day: string, ticks: readonly number[]) {
  const place = (at: string) => 100 * (hourOf(at, day) - ticks[0]!) / (STEP * (ticks.length - 1))
  const said = (at: string) => (dateText(at) === day ? minuteText(at).slice(11) : shortText(at, at))
  return { from: place(startedAt), to: place(endedAt ?? startedAt), text: endedAt ? `${said(startedAt)}–${said(endedAt)}` : `${said(startedAt)} 到场` }
}
