import type { Schemas } from '@/api/served'
import { words } from '@/api/words'

export type Candidate = Schemas['LawCandidate']

/** The key of a tier without the tier: one article, or one item of it. */
export const rowOf = (key: string) => key.split('#')[0]!

/** The first tier of each row. */
export const rowsOf = (all: readonly Candidate[]) => all.filter((one, at) => all.findIndex(other => rowOf(other.key) === rowOf(one.key)) === at)

/** The rows for one item of a cause. A law that does not distinguish that item shows its general row, or else all its rows. */
export const rowsFor = (rows: readonly Candidate[], item: string) => [true, false].flatMap(onActDay => {
  const side = rows.filter(one => one.inForceOnActDay === onActDay)
  return [item, ''].map(wanted => side.filter(one => (one.item ?? '') === wanted)).find(some => some.length) ?? side
})

/** The tier that needs no choosing: the only one, or the only one without a condition to prove. */
export function plainTier(tiers: readonly Candidate[]) {
  const plainTiers = tiers.length === 1 ? tiers : tiers.filter(one => !one.tier?.if)
  return plainTiers.length === 1 ? plainTiers[0]!.key : ''
}

/** What a tier imposes beside the fine, a line for each. */
export function besideFine(one: Candidate): string[] {
  const detention = (one.detention ?? []).map(ground => `${ground.when ? `${ground.when}：` : ''}移送公安机关拘留（${ground.article}）`)
  return [...one.aggravated.split('；').filter(Boolean), ...detention]
}

/** An aggravation in the words that the article has for it. */
export function conditionText(one: Candidate, kind: Schemas['Aggravation']): string {
  const penalties = [...one.tier?.further ?? [], ...one.detention ?? [], ...one.tier?.persons ? [one.tier.persons] : []]
  return penalties.find(each => each.if === kind)?.when ?? words.Aggravation[kind].word
}
