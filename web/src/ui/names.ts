import type { AskedField } from '@/api/forms'
import type { Answer } from '@/api/served'

export type Picks = NonNullable<AskedField['picks']>

/** One line of a picker. A `usual` department is not in the register yet. */
export interface Offer { name: string, group: string, note?: string, others?: readonly string[], usual?: boolean, barred?: boolean }

export const several = (picks: Picks) => ['units', 'colleagues', 'people'].includes(picks)

export const namesIn = (text?: string | null) => (text ?? '').split('、').map(one => one.trim()).filter(Boolean)

/** The units that a field takes: those of the register, then the usual ones. */
export function offersOf({ units, usual }: Answer<'/api/departments/offers'>, picks: Picks): Offer[] {
  const fits = ({ kind }: { kind: string }) => picks === 'unit' || picks === 'units' || kind === picks
  return [
    ...units.filter(fits).map(one => ({ name: one.name, group: one.own ? '本局' : '外部门', others: one.otherNames })),
    ...usual.filter(fits).map(one => ({ name: one.name, group: '常见部门', others: namesIn(one.otherNames), usual: true })),
  ]
}

/** The offers whose name or group contains the typed text; exact matches of a name come first. */
export function narrowed(offers: readonly Offer[], typed: string): Offer[] {
  const names = (one: Offer) => [one.name, ...one.others ?? []]
  const found = offers.filter(one => [...names(one), one.group].some(text => text.includes(typed)))
  return [...found.filter(one => names(one).includes(typed)), ...found.filter(one => !names(one).includes(typed))].slice(0, 200)
}
