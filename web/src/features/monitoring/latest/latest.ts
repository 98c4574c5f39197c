import type { Schemas } from '@/api/served'
import { dateText, minuteText, monthAndDay, today } from '@/ui/format'

export type LatestRow = Schemas['LatestRow']
export type LatestValue = Schemas['LatestValue']
export type LatestState = Schemas['LatestState']
export type Medium = Schemas['Medium']
export type LatestKind = 'realtime' | 'hour' | 'day'

export const mediumWords: Record<Medium, string> = { air: '废气', water: '废水' }
export const kindWords: Record<LatestKind, string> = { realtime: '实时', hour: '小时', day: '日' }

/** A column of values: one factor, or the nearest to its limit among those without a column of their own. */
export interface ValueColumn { key: string, label: string, of: (row: LatestRow) => LatestValue | undefined, named?: boolean, unit?: string }

const factorColumn = (code: string, label: string, unit?: string): ValueColumn =>
  ({ key: code, label, unit, of: row => row.values.find(value => value.code === code) })
const shareOf = (value: LatestValue) => value.share ?? -1
const nearestToLimit = (row: LatestRow, excludedCodes: readonly string[] = []) =>
  row.values.filter(value => value.limit !== null && !excludedCodes.includes(value.code)).sort((a, b) => shareOf(b) - shareOf(a))

const mainAirCodes = ['a34013', 'a21026', 'a21002']
const columns: Record<Medium | 'all', ValueColumn[]> = {
  air: [
    factorColumn('a34013', '烟尘', 'mg/m³'), factorColumn('a21026', '二氧化硫', 'mg/m³'), factorColumn('a21002', '氮氧化物', 'mg/m³'),
    { key: 'other', label: '其他因子最高', unit: 'mg/m³', named: true, of: row => nearestToLimit(row, mainAirCodes)[0] },
  ],
  water: [factorColumn('w01018', '化学需氧量', 'mg/L'), factorColumn('w21003', '氨氮', 'mg/L'), factorColumn('w21011', '总磷', 'mg/L'),
    factorColumn('w21001', '总氮', 'mg/L')],
  all: [0, 1, 2].map(at => ({ key: `near${at}`, label: ['离限值最近', '其次', '再次'][at]!, named: true, of: row => nearestToLimit(row)[at] })),
}
export const columnsOf = (medium: Medium | '') => columns[medium || 'all']

/** Extra columns, without limits of their own, shown beside the factors that have limits. */
export const besideOf = (medium: Medium | ''): ValueColumn[] =>
  medium === 'air' ? [factorColumn('a19001', '含氧', '%'), factorColumn('a00000', '流量', 'm³/s')]
  : medium === 'water' ? [factorColumn('w01001', 'pH'), factorColumn('w00000', '流量', 'L/s')]
  : []

export const toneOf = (value: LatestValue) =>
  value.share === null ? 'none' : value.share > 1 ? 'over' : value.share >= 0.8 ? 'near' : 'fine'

/** Drops the common company suffix from a name, for dense tables. */
export const shortName = (name: string) => name.replace(/(股份|集团)?有限(责任)?公司$/, '')

/** Formats a time as the clock time for today, with 昨 before it for yesterday, and as the date for other days. */
export function whenText(at: string | null | undefined): string {
  if (!at) return '没有数据'
  const day = dateText(at)
  const clock = minuteText(at).slice(11)
  if (day === today()) return clock
  return day === today(-1) ? `昨 ${clock}` : monthAndDay(day)
}
