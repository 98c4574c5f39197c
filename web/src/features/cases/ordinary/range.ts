import type { Schemas } from '@/api/served'
import { numberText } from '@/ui/format'

type Fine = Partial<Pick<Schemas['StatutoryFine'], 'of' | 'least' | 'most' | 'order'>>
type Figures = Pick<Schemas['LawCandidate'], 'fineMin' | 'fineMax' | 'fineBasis'> & { fineBaseFloor?: number | null, tier?: { fine?: Fine | null } | null }

/** The base from which a fine is calculated when the law sets no sum for the whole act. */
function fineBaseOf({ fineBasis, tier }: Figures): { unit: number, words: (figures: string) => string } | undefined {
  const baseNames: Record<string, string | undefined> = {
    percent_of_total_investment: '建设项目总投资额', times_of_disposal_cost: '所需处置费用', yuan_per_time: '次',
  }
  const baseName = baseNames[fineBasis] ?? tier?.fine?.of
  if (fineBasis.startsWith('percent_of')) return { unit: 0.01, words: figures => `${baseName ?? '计罚基数'}的 ${figures}%` }
  if (fineBasis.startsWith('times_of')) return { unit: 1, words: figures => `${baseName ?? '计罚基数'}的 ${figures} 倍` }
  return fineBasis.startsWith('yuan_per') ? { unit: 1, words: figures => `每${baseName ?? '单位'} ${figures} 元` } : undefined
}

/** The ends of a range in yuan; undefined while the base of the calculation is unknown. */
function rangeOf(law: Figures, counted?: number | null): [least: number, most: number] | undefined {
  const base = fineBaseOf(law)
  if (base && !counted) return undefined
  const unit = base ? Math.max(counted ?? 0, law.fineBaseFloor ?? 0) * base.unit : 1
  const bound = (yuan: number) => Math.min(Math.max(yuan, law.tier?.fine?.least ?? 0), law.tier?.fine?.most ?? Infinity)
  return [bound((law.fineMin ?? 0) * unit), bound((law.fineMax ?? Infinity) * unit)]
}

/** The range of a fine as text, for example 100,000 至 1,000,000 元. */
export function rangeText(law: Figures, counted?: number | null): string {
  const { fineMin: least, fineMax: most } = law
  if (least === null && most === null) return '未规定罚款'
  const formulaText = fineBaseOf(law)?.words(least === most ? numberText(least ?? 0) : `${numberText(least ?? 0)}–${numberText(most ?? 0)}`)
  const range = rangeOf(law, counted)
  if (!range) return formulaText!
  const end = range[1] === Infinity ? '元以上' : range[0] === range[1] ? '元' : `至 ${numberText(range[1], 2)} 元`
  return `${numberText(range[0], 2)} ${end}${formulaText ? `（${formulaText}）` : ''}`
}

/** 20～100 万元, for the card of a tier; a counted fine in the words of its article. */
export function shortRange(law: Figures): string {
  const { fineMin: least, fineMax: most } = law
  if (fineBaseOf(law) || most === null) return rangeText(law)
  const [unit, word] = (least ?? most) >= 10_000 ? [10_000, '万元'] : [1, '元']
  const figure = (yuan: number) => numberText(yuan / unit, 2)
  return !least ? `${figure(most)} ${word}以下` : least === most ? `${figure(most)} ${word}` : `${figure(least)}～${figure(most)} ${word}`
}
