import { minuteText, toMillis } from '@/ui/format'
import type { Kind, SeriesValue } from './series'

/** The settings of a chart. All of them are stored in the URL, so that a view can be sent to a colleague. */
export interface View {
  outlets: string[]
  /** A single logger instead of outlets. */
  monitor: string
  factors: string[]
  kind: Kind
  /** Number of hours shown, ending now; 0 when `from` and `until` give a fixed range. */
  hours: number
  from: number
  until: number
  value: SeriesValue
  percent: boolean
  selection?: [number, number]
  /** Whether to show a table instead of curves. */
  rows: boolean
  means: boolean
}

export const periods = [{ hours: 24, word: '24 小时' }, { hours: 168, word: '7 天' }, { hours: 720, word: '30 天' }]
const HOUR = 3_600_000
const steps: Partial<Record<Kind, number>> = { hour: HOUR, day: 24 * HOUR }

type Query = Readonly<Record<string, unknown>>
const parseRange = (text: string): [number, number] | undefined => {
  const [from, until] = text.split('~').map(toMillis)
  return from !== undefined && until !== undefined && from < until ? [from, until] : undefined
}
const formatTime = (at: number) => minuteText(at).replace(' ', 'T')

export function readView(query: Query): View {
  const text = (key: string) => (typeof query[key] === 'string' ? query[key] : '')
  const list = (key: string) => text(key).split(',').filter(Boolean)
  const period = parseRange(text('period'))
  return {
    outlets: [...new Set([...list('outlets'), ...list('outlet')])],
    monitor: text('monitor'),
    factors: list('factors'),
    kind: ['realtime', 'minute', 'hour', 'day'].includes(text('kind')) ? text('kind') as Kind : 'hour',
    hours: period ? 0 : Number(text('period')) || 168,
    from: period?.[0] ?? 0,
    until: period?.[1] ?? 0,
    value: text('value') === 'measured' || text('value') === 'converted' ? text('value') as SeriesValue : 'judged',
    percent: text('scale') === 'percent',
    selection: parseRange(text('selection')),
    rows: text('rows') === '1',
    means: text('means') === '1',
  }
}

/** Converts a view to URL query parameters, omitting default values. */
export function writeView(view: View): Record<string, string> {
  const parts: [string, string][] = [
    ['outlets', view.outlets.join(',')], ['monitor', view.monitor], ['factors', view.factors.join(',')], ['kind', view.kind === 'hour' ? '' : view.kind],
    ['period', view.hours ? (view.hours === 168 ? '' : String(view.hours)) : `${formatTime(view.from)}~${formatTime(view.until)}`],
    ['value', view.value === 'judged' ? '' : view.value], ['scale', view.percent ? 'percent' : ''],
    ['selection', view.selection ? view.selection.map(formatTime).join('~') : ''], ['rows', view.rows ? '1' : ''], ['means', view.means ? '1' : ''],
  ]
  return Object.fromEntries(parts.filter(([, value]) => value !== ''))
}

/** The time range currently shown. Its start is rounded up to a whole period; otherwise the first period would look missing. */
export function spanOf(view: View, now: number): [number, number] {
  const until = view.hours ? now : view.until
  const from = view.hours ? now - view.hours * HOUR : view.from
  const step = steps[view.kind] ?? 60_000
  return [Math.ceil((from + 8 * HOUR) / step) * step - 8 * HOUR, until]
}
