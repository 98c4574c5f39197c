import type { Schemas } from '@/api/served'
import { numberText } from '@/ui/format'
import type { Candidate } from '../ordinary/basis'
import type { Violation } from '../ordinary/violations'

export type Comparison = Schemas['LawComparison']

/** One of the two laws as the page shows it. */
export interface Side {
  word: '旧法' | '新法'
  basis: Candidate
  range?: Schemas['FineRange'] | null
  fine?: number | null
  steps: readonly Schemas['FineStep'][]
  applies: boolean
}

/** Formats an amount briefly, for example 63.4 万元 or 8,000 元. */
export const shortYuan = (yuan: number) => (yuan >= 10_000 ? `${numberText(yuan / 10_000, 4)} 万元` : `${numberText(yuan, 2)} 元`)

/** The old law, then the new law; only one side if the other law has no provision for the act. */
export function sidesOf(chosen: Candidate, comparison: Comparison, assessment?: Violation['assessment']): Side[] {
  return [chosen, ...comparison.other ? [comparison.other] : []].map((basis): Side => {
    const lawResult = basis.inForceOnActDay ? comparison.old : comparison.new
    const calculation = basis === chosen ? { fine: assessment?.confirmed, steps: assessment?.steps } : assessment?.otherLaw
    return {
      word: basis.inForceOnActDay ? '旧法' : '新法', basis, range: lawResult?.range, fine: lawResult?.fine,
      steps: calculation?.fine === lawResult?.fine ? calculation?.steps ?? [] : [], applies: comparison.applies === (basis.inForceOnActDay ? 'old' : 'new'),
    }
  }).sort((one, other) => Number(other.basis.inForceOnActDay) - Number(one.basis.inForceOnActDay))
}

/** The result in a few words. */
export function verdictOf(comparison: Comparison): string {
  const fine = (comparison.applies === 'new' ? comparison.new : comparison.old)?.fine
  const amount = fine ? `：罚款 ${shortYuan(fine)}` : ''
  return {
    old: `新法并不更轻，应适用行为时的法律${amount}`, new: `新法较轻，应适用新法${amount}`, neither: '新旧法中有一部不处罚该行为，不得处罚',
    byAmount: '仅凭幅度无法判断轻重，裁量后再比较', byReview: '新旧法互有轻重，须说明理由，由法制审核确定',
  }[comparison.applies]
}

/** The end of a scale that holds all ranges and fines, and its marks. */
export function scaleOf(sides: readonly Side[]): { end: number, marks: number[] } {
  const most = Math.max(1, ...sides.flatMap(({ range, fine }) => [range?.max ?? (range?.min ?? 0) * 2, fine ?? 0]))
  const unit = 10 ** Math.floor(Math.log10(most / 5))
  const step = [1, 2, 5, 10].map(times => times * unit).find(size => most / size <= 10)!
  const count = Math.ceil(most / step)
  return { end: count * step, marks: Array.from({ length: count + 1 }, (_, at) => at * step) }
}
