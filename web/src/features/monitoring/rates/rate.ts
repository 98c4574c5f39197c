import type { Schemas } from '@/api/served'

export type RateRow = Schemas['RateRow']
export type Calendar = Schemas['GapCalendarCalendar']
export type DueState = Schemas['DueState']
export type Level = 'county' | 'city' | 'enterprise' | 'outlet'

export const levels: { key: Level, word: string }[] = [
  { key: 'city', word: '市' },
  { key: 'county', word: '县（区）' },
  { key: 'enterprise', word: '企业' },
  { key: 'outlet', word: '排放口' },
]

/** Formats a fraction of 1 as a percentage with two decimals, or returns `none` if there is no value. */
export const percent = (share: number | null | undefined, none = '无') =>
  share === null || share === undefined ? none : `${(Math.round(share * 1e6) / 1e4).toFixed(2)}%`

/** Formats a 即时 figure like `percent`. Days before the program began receiving data have no such figure. */
export const percentThen = (share: number | null | undefined, row: RateRow) => percent(share, typeof row.dueThen === 'number' ? '无' : '未统计')

/** The short sign and the label of each cell state, so that colour is never the only cue. */
export const dueWords: Record<DueState, { sign: string, word: string }> = {
  received: { sign: '√', word: '有效' },
  late: { sign: '补', word: '补传有效' },
  tooLate: { sign: '逾', word: '逾期补传（不计）' },
  missing: { sign: '缺', word: '缺失' },
  invalid: { sign: '无', word: '无效' },
  stopped: { sign: '停', word: '停运' },
  check: { sign: '标', word: '标样核查' },
  outage: { sign: '断', word: '平台中断（不计）' },
  pending: { sign: '·', word: '未到时' },
}

/** The states in order of severity. An hour's cell shows the most severe state among its factors. */
export const gravity: DueState[] = ['missing', 'tooLate', 'invalid', 'outage', 'late', 'check', 'stopped', 'pending', 'received']

export const monthOf = (day: string) => `${day.slice(0, 7)}-01`
