import type { Schemas } from '@/api/served'
import { words } from '@/api/words'

/** A request may leave fields out; the server answers with all of them. */
export type Whole<T> = T extends (infer One)[] ? Whole<One>[] : T extends object ? { [Key in keyof T]-?: Whole<T[Key]> } : T

export type Entry = Whole<Schemas['CauseEntry']>
export type Basis = Whole<Schemas['CauseBasis']>
export type Tier = Whole<Schemas['FineTier']>
export type Fine = Whole<Schemas['StatutoryFine']>
export type Further = Whole<Schemas['FurtherPenalty']>
export type Reading = Schemas['CauseReading']

/** One column of the table: the index of a basis and of one of its tiers. */
export interface Place { basis: number, tier: number }

/** The fields that text selected in an article can fill. */
export type Use = 'tier' | 'newTier' | 'further' | 'persons' | 'duty' | 'penalty'

export const newFine = (): Fine => ({ min: null, max: null, basis: 'yuan', of: null, floor: null, least: null, most: null, order: 'shall' })

export const newPersons = (): Whole<Schemas['PersonsFine']> =>
  ({ ...newFine(), who: '直接负责的主管人员和其他直接责任人员', if: null, when: null, penalty: null, further: [] })

export const newFurther = (kinds: readonly string[]): Further =>
  ({ kinds: [...kinds], order: 'shall', if: null, when: null, by: null, article: null, instead: false })

export const newTier = (): Tier =>
  ({ id: null, when: null, if: null, parties: [], duty: null, penalty: null, title: null, fine: newFine(), further: [], persons: null, dailyFine: null })

export const newBasis = (area: string | null, title: string | null): Basis => ({
  regime: 'local', area, item: null, itemName: null, from: null, until: null, duty: null, penalty: '', title, successor: null, words: [], told: [],
  orders: null, dailyFine: null, detention: [], crime: false, authority: null, higherLevel: false, note: null, tiers: [newTier()],
})

export const tierName = (at: number) => `第${'一二三四五六七八九十'[at] ?? at + 1}档`

/** Joins alternative penalties, which share one row of the table. */
export const kindsOf = (further: Further) => further.kinds.join('或者')

export const conditionOf = (one: Pick<Further, 'if' | 'when'>) => one.when ?? (one.if ? words.Aggravation[one.if].word : '')

export const furtherText = (one: Further) =>
  [conditionOf(one), one.by && words.ImposedBy[one.by].word, one.instead && '与本局的处罚择一', one.article].filter(Boolean).join('，')

const checkedParts: Readonly<Record<string, string>> = {
  duty: '违反的条款', penalty: '处罚依据', fine: '罚款', persons: '对责任人罚款', further: '其他处罚的条款', detention: '移送拘留的条款',
}

/** Describes whether a tier agrees with the statute text, and which of its parts have no text to be compared with. */
export function checkedText(checks: readonly { field: string, result: string }[]) {
  const uncheckedFields = [...new Set(checks.filter(check => check.result === 'notLoaded').map(check => check.field))]
  if (!checks.some(check => check.result === 'agrees')) return { word: '无原文，未核对', tone: 'near', rest: '' } as const
  if (!uncheckedFields.length) return { word: '与原文一致', tone: 'good', rest: '' } as const
  const word = uncheckedFields.includes('penalty') || uncheckedFields.includes('fine') ? '罚则未核对' : '罚则与原文一致'
  return { word, tone: 'near', rest: `无原文，未核对：${uncheckedFields.map(field => checkedParts[field] ?? '').join('、')}` } as const
}

/** A citation without the law that heads its column. */
export const within = (cited: string | null | undefined, law: string) => (cited?.startsWith(law) ? cited.slice(law.length) : cited ?? '')

/** 20～100 万元; undefined for a fine that is not plainly in yuan. */
export function shortRange(fine: Fine) {
  if (fine.basis !== 'yuan' || !fine.max) return undefined
  const large = (fine.min || fine.max) >= 10_000
  const figure = (yuan: number) => String(large ? yuan / 10_000 : yuan)
  const figures = fine.min && fine.min !== fine.max ? `${figure(fine.min)}～${figure(fine.max)}` : figure(fine.max)
  return { figures, unit: `${large ? '万元' : '元'}${fine.min ? '' : '以下'}` }
}

/** Where a range lies on the scale that all bars share: logarithmic, from a hundred yuan to twenty million. */
export function barOf(fine: Fine | null) {
  if (fine?.basis !== 'yuan' || !fine.max) return undefined
  const at = (yuan: number) => Math.min(97, Math.max(0, (Math.log10(Math.max(yuan, 1)) - 2) / 5.3 * 100))
  const left = at(fine.min ?? 0)
  return { left: `${left}%`, width: `${Math.max(3, at(fine.max) - left)}%` }
}

/** The bases in column order: current and future law first, the old law last. */
export const inOrder = (bases: readonly Basis[]) =>
  bases.map((basis, at) => ({ basis, at })).sort((one, other) => (other.basis.until ?? '9').localeCompare(one.basis.until ?? '9'))

/** Fills a tier from the parsed selection. Returns false if the selection contains nothing for the given use. */
export function fill(tier: Tier, use: Use, parsed: Whole<Schemas['ReadSelectionAnswer']>): boolean {
  if (use === 'persons') {
    if (parsed.fine) tier.persons = { ...newPersons(), ...tier.persons, ...parsed.fine, if: parsed.if, when: parsed.when,
      ...(parsed.who ? { who: parsed.who } : {}) }
    return Boolean(parsed.fine)
  }
  const fineRange = use !== 'further' && parsed.fine
  if (use !== 'further' && !fineRange) return false
  if (fineRange) Object.assign(tier, { fine: fineRange }, parsed.if ? { if: parsed.if, when: parsed.when } : {})
  // The condition of the tier is not repeated on its penalties.
  const penalties = parsed.further.map(one => (one.if === tier.if ? { ...one, if: null, when: null } : one))
  tier.further = [...tier.further.filter(one => !penalties.some(other => kindsOf(other) === kindsOf(one) && other.if === one.if)), ...penalties]
  return Boolean(fineRange) || penalties.length > 0
}
