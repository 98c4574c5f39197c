import type { AskedField } from '@/api/forms'
import type { Schemas } from '@/api/served'
import { fieldsOf } from '../formOptions'

export type NotDone = Schemas['NotDone']

/** An action as it applies to the ticked entities. `fields` is its form, where it has one. */
export type Offer = Schemas['CheckBulkActionOffer'] & { key: string, fields?: readonly AskedField[] }

/** Forms that the server does not describe, by action. A form that must fetch its choices is a function, called once a ticked entity allows the action. */
export type OwnForms = Readonly<Record<string, readonly AskedField[] | (() => Promise<readonly AskedField[]>)>>

const SINGLY = 'taken-singly'

// Files, ticks and choices that only the entity's own page can offer belong to a single entity.
const isPerEntity = ({ kind, key }: AskedField) => ['file', 'files', 'ticks', 'rows'].includes(kind) || (kind === 'text' && /(Id|Code)$/.test(key))

function formOf({ path }: Schemas['CheckBulkActionOffer'], own?: readonly AskedField[]) {
  const fields = own ?? (path ? fieldsOf(path.replace('{id}', '{}')) : undefined)
  return fields?.some(field => field.required && isPerEntity(field)) ? undefined : fields?.filter(field => !isPerEntity(field))
}

/** An action that the server offers, with its form. An action whose form cannot be filled in once for all entities is taken singly. */
export function offerOf(serverOffer: Schemas['CheckBulkActionOffer'], own?: readonly AskedField[]): Offer {
  const offer = { ...serverOffer, key: `${serverOffer.type}.${serverOffer.act}` }
  if (serverOffer.asks !== 'form') return offer
  const fields = formOf(serverOffer, own)
  if (fields?.length) return { ...offer, fields }
  const why = `“${serverOffer.word}”须打开后逐件办理。`
  return { ...offer, can: [], readFirst: [],
    cannot: [...serverOffer.cannot, ...serverOffer.can.map(id => ({ id, code: SINGLY, why, errors: null, mendPath: null }))] }
}

const applicableCount = (offer: Offer) => offer.can.length + offer.cannot.filter(one => one.code === SINGLY).length

/** The usual next action of most of the entities; on a tie, the first. Undefined if no entity allows it while another action can be taken. */
export function usualOf(offers: readonly Offer[]) {
  const usual = offers.filter(offer => offer.usual)
    .reduce<Offer | undefined>((best, offer) => (!best || applicableCount(offer) > applicableCount(best) ? offer : best), undefined)
  return usual?.can.length === 0 && offers.some(offer => offer.can.length > 0) ? undefined : usual
}
