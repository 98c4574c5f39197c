import type { Schemas } from '@/api/served'

export type CauseOffer = Schemas['CauseOffer']
export type RowOffer = Schemas['RowOffer']
export type TierOffer = Schemas['TierOffer']

/** The code that stands for a basis that is not in the catalogue. */
export const TYPED = 'typed'

export interface BasisTyped { name: string, duty: string, penalty: string, fineMin: number | null, fineMax: number | null, shall: string[], may: string[] }

/** What the picker holds: the cause, and its row and tier by their keys where they are known. */
export interface Picked { code: string, row: string, tier: string, /** Nobody has clicked it, so it follows the facts. */ offered: boolean, typed: BasisTyped }

/** The picker's initial value: empty, or taken from an existing violation. */
export function pickedOf(one?: Partial<Pick<Schemas['Violation'], 'causeCode' | 'causeKey' | 'law'>>): Picked {
  const chosen = one?.law?.chosen.code === one?.causeCode ? one?.law?.chosen : undefined
  const typed = chosen?.code === TYPED ? chosen : undefined
  const kinds = (order: Schemas['Ordered']) => typed?.tier?.further?.filter(each => each.order === order).flatMap(each => each.kinds) ?? []
  return {
    code: one?.causeCode ?? '', row: chosen?.inForceOnActDay && !typed ? chosen.key.split('#')[0]! : one?.causeKey ?? '', tier: '', offered: false,
    typed: {
      name: typed?.name ?? '', duty: typed?.violatedLaw ?? '', penalty: typed?.penaltyLaw ?? '', fineMin: typed?.fineMin ?? null,
      fineMax: typed?.fineMax ?? null, shall: kinds('shall'), may: kinds('may'),
    },
  }
}

/** The fields by which a request names the cause. */
export const causeBody = ({ code, row, typed }: Picked) =>
  ({ causeCode: code, causeKey: code === TYPED ? null : row || null, typedBasis: code === TYPED ? typed : null })

/** The message for what the selection still lacks, for the `check` of a form. The server validates the articles. */
export function pickFault({ code, typed }: Picked): string | undefined {
  if (!code) return '请选择案由'
  return code === TYPED && [typed.name, typed.duty, typed.penalty].some(text => !text.trim()) ? '请填写违法行为的名称、违反的条款和处罚的条款' : undefined
}

/** Whether a tier applies to a kind of party; every tier applies while the kind is unknown. */
export const fits = (tier: TierOffer, form?: Schemas['PartyForm'] | null) => !form || tier.parties.length === 0 || tier.parties.includes(form)

/** The default tier: the only tier given, or the only tier without an aggravation. */
export function plainTier(tiers: readonly TierOffer[]): TierOffer | undefined {
  const plainTiers = tiers.length === 1 ? tiers : tiers.filter(tier => !tier.aggravated)
  return plainTiers.length === 1 ? plainTiers[0] : undefined
}

/** Splits a line of an article into pieces: the fine is `lit`, and additional penalties are `marked`. */
export function piecesOf(text: string, lit: readonly string[], marked: readonly string[]) {
  return text.split(/([，；。：])/).filter(Boolean).map(words => ({ words, look: lit.includes(words) ? 'lit' : marked.includes(words) ? 'marked' : '' }))
}

/** Shortens the name of the code in a citation, as in 法典第1178条第1款. */
export const shortCite = (cite: string) => cite.replace(/生态环境法典/g, '法典')

/** 法典第1178条: its first article, without paragraph and item. */
export const articleOf = (cite: string) => shortCite(cite).replace(/(第\d+条).*/, '$1')
