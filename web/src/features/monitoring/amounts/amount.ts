import type { Schemas } from '@/api/served'
import { dayName, numberText } from '@/ui/format'

export type AmountRow = Schemas['AmountRow']
export type Bar = Schemas['AmountSeriesBar']
export type AmountState = Schemas['AmountState']

export const stateWords: Record<AmountState, string> = { valid: '实测', missing: '缺失', invalid: '无效', outOfControl: '失控', calibration: '校准', stopped: '停运' }

/** Kilograms in tonnes, the unit of permits. A small amount keeps three significant digits. */
export const weight = (kilograms: number) => `${kilograms >= 1000 ? numberText(kilograms / 1000, 2) : numberText(Number(kilograms.toPrecision(3)) / 1000, 6)} t`

/** Nothing was measured or substituted, and hours are unaccounted for: the amount is not known to be nought. */
export const isUnknown = (row: Pick<AmountRow, 'total' | 'unreplaced'>) => !row.total && row.unreplaced > 0

export const leftText = ({ left, ...row }: AmountRow) =>
  (typeof left !== 'number' ? '未登记' : isUnknown(row) ? '无法核算' : left < 0 ? `超出 ${weight(-left)}` : weight(left))

export const usedUpText = ({ left, usedUpOn, ...row }: AmountRow) =>
  (typeof left !== 'number' ? '未登记' : isUnknown(row) ? '无法核算' : left < 0 ? '已用完' : usedUpOn ? `${dayName(usedUpOn)}用完` : '够用到年末')
