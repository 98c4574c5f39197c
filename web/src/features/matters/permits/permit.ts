import type { RowOf, Schemas } from '@/api/served'
import { showSuccess } from '@/ui/feedback'
import { numberText } from '@/ui/format'

export type Due = RowOf<'/api/permit-dues'>
export type Gap = RowOf<'/api/permit-gaps'>
export type Question = Gap | RowOf<'/api/permit-missing'>
export type Period = Schemas['ShowPermitPeriod']

export const importPath = '/sources/import?kind=permit-reports'
export const reportPath = (row: { enterpriseId: string, period: string }) => `/permits/${row.enterpriseId}?period=${encodeURIComponent(row.period)}`

/** A small amount keeps three significant digits, so that some grams of a metal do not read as 0. */
export const tonnes = (value: number) =>
  numberText(value, value > 0 && value < 0.01 ? Math.min(20, 2 - Math.floor(Math.log10(value))) : value >= 1 ? 2 : 4)

/** Whether the question has been neither settled nor registered as a clue. */
export const unsettled = (question: Question) => question.state !== 'settled' && question.state !== 'clue'

export function sayTally(answer: unknown) {
  // A request that still awaits the enterprise's signature has no tally yet.
  const { done, skipped } = (answer ?? {}) as Partial<Schemas['PermitTally']>
  if (done) showSuccess(`已办 ${done} 项${skipped ? `；另有 ${skipped} 项已办理或不适用该操作，未作改动` : ''}`)
}
