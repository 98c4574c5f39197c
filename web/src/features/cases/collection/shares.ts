import type { Schemas } from '@/api/served'

/** The amounts of the ledger, in fen. */
export type Sums = Record<'imposed' | 'lateFee' | 'paid' | 'writtenOff' | 'cancelled' | 'notYetDue' | 'overdue' | 'toRefund', number>

/** The categories into which fines and late fees are divided; they add up to the total. */
export const shares = [
  { key: 'paid', word: '已缴', colour: 'var(--accent)' },
  { key: 'writtenOff', word: '核销', colour: 'var(--series-4)' },
  { key: 'cancelled', word: '撤销、变更冲减', colour: 'var(--paused)' },
  { key: 'notYetDue', word: '未到期', colour: 'var(--series-2)' },
  { key: 'overdue', word: '逾期未缴', colour: 'var(--overdue)' },
] as const

export const fen = (yuan: number) => Math.round(yuan * 100)

export const sumsOf = (it: Schemas['FineBalance']): Sums => ({
  imposed: fen(it.imposed), lateFee: fen(it.lateFee), paid: fen(it.paid), writtenOff: fen(it.writtenOff), cancelled: fen(it.cancelled),
  notYetDue: fen(it.notYetDue), overdue: fen(it.outstanding) - fen(it.notYetDue), toRefund: fen(it.toRefund),
})
