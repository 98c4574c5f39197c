import { halfWidthSigns, monthDays } from '../format'

export type TimeKind = 'date' | 'datetime' | 'month' | 'time'

// Full-width characters and the Chinese full stop are what an input method makes of the same keys.
const plain = (text: string) => halfWidthSigns(text).replace(/。/g, '.').trim()
const two = (digits = '0') => digits.padStart(2, '0')

/** The number in plain digits, or undefined. 万 is not worked out, because some fields count in 万 themselves. */
export function readNumber(typed: string): string | undefined {
  const text = plain(typed)
  return /^[+-]?((\d+|[1-9]\d{0,2}([, ]\d{3})+)(\.\d*)?|\.\d+)(e[+-]?\d+)?$/i.test(text) ? text.replace(/[, ]/g, '') : undefined
}

function readClock(text: string) {
  const [, hour, minute, second] = /^(\d{1,2})[:时点](?:(\d{1,2})(?:[:分](?:(\d{1,2})秒?)?)?)?$/.exec(text) ?? []
  return Number(hour) < 24 && Number(minute ?? 0) < 60 && Number(second ?? 0) < 60 ? `${two(hour)}:${two(minute)}:${two(second)}` : undefined
}

/** A whole and real day, month or time as the pickers read it without guessing, or undefined. A day alone is its beginning, as in the calendar. */
export function readTime(typed: string, kind: TimeKind): string | undefined {
  const text = plain(typed)
  if (kind === 'time') return readClock(text)
  const [, year, month, day = '1', rest] = (kind === 'month'
    ? /^(\d{4})[-./年]?(\d{1,2})月?$/.exec(text)
    : /^(\d{4})[-./年 ](\d{1,2})[-./月 ](\d{1,2})(?:[日号T\s]+(.*))?$/.exec(text) ?? /^(\d{4})(\d\d)(\d\d)(?:\s+(.*))?$/.exec(text)) ?? []
  const [y, m, d] = [Number(year), Number(month), Number(day)]
  const real = y >= 1900 && m >= 1 && m <= 12 && d >= 1 && d <= Number(monthDays(`${y}-${two(month)}-01`)[1].slice(8))
  const clock = rest ? readClock(rest) : '00:00:00'
  if (!real || !clock) return undefined
  return kind === 'month' ? `${y}-${two(month)}` : `${y}-${two(month)}-${two(day)}${kind === 'datetime' ? ` ${clock}` : ''}`
}
