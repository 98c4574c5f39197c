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

const one = (code: string, label: string, unit?: string): ValueColumn => ({ key: code, label, unit, of: row => row.values.find(value => value.code === code) })
const share = (value: LatestValue) => value.share ?? -1
const nearest = (row: LatestRow, without: readonly string[] = []) =>
  row.values.filter(value => value.limit !== null && !without.includes(value.code)).sort((a, b) => share(b) - share(a))

const air = ['a34013', 'a21026', 'a21002']
const columns: Record<Medium | 'all', ValueColumn[]> = {
  air: [
    one('a34013', '烟尘', 'mg/m³'), one('a21026', '二氧化硫', 'mg/m³'), one('a21002', '氮氧化物', 'mg/m³'),
    { key: 'other', label: '其他因子最高', unit: 'mg/m³', named: true, of: row => nearest(row, air)[0] },
  ],
  water: [one('w01018', '化学需氧量', 'mg/L'), one('w21003', '氨氮', 'mg/L'), one('w21011', '总磷', 'mg/L'), one('w21001', '总氮', 'mg/L')],
  all: [0, 1, 2].map(at => ({ key: `near${at}`, label: ['离限值最近', '其次', '再次'][at]!, named: true, of: row => nearest(row)[at] })),
}
export const columnsOf = (medium: Medium | '') => columns[medium || 'all']

/** Numbers beside the limited factors, without a limit of their own. */
export const besideOf = (medium: Medium | ''): ValueColumn[] =>
  medium === 'air' ? [one('a19001', '含氧', '%'), one('a00000', '流量', 'm³/s')]
  : medium === 'water' ? [one('w01001', 'pH'), one('w00000', '流量', 'L/s')]
  : []

export const toneOf = (value: LatestValue) =>
  value.share === null ? 'none' : value.share > 1 ? 'over' : value.share >= 0.8 ? 'near' : 'fine'

/** Names are read in dense tables without the words that all of them share. */
export const shortName = (name: string) => name.replace(/(股份|集团)?有限(责任)?公司$/, '')

/** The clock of today; a word or a date before it for other days. */
export function whenText(at: string | null | undefined): string {
  if (!at) return '没有数据'
  const day = dateText(at)
  const clock = minuteText(at).slice(11)
  if (day === today()) return clock
  return day === today(-1) ? `昨 ${clock}` : monthAndDay(day)
}
