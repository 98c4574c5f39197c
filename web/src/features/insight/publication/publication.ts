import type { Schemas } from '@/api/served'
import { words } from '@/api/words'

export type PublicationRow = Schemas['ReadPublicationsPublicationRow']
export type PublicField = Schemas['PublicField']
export type MaskHit = Schemas['MaskHit']

export const publicationStates = words.PublicationState

/** The deadline of the next step, and whether no step is left. */
export const dueOf = (row: PublicationRow) =>
  ({ due: row.state === 'fallen' ? row.withdrawBy : row.dueOn ?? row.notBefore, done: !['prepared', 'withholding', 'fallen'].includes(row.state) })

/** Words that a person may hide or keep. There is one piece for each distinct wording. */
export interface Piece { words: string, kind: string, doubt?: string, hidden: boolean, decided: boolean }

/** Collects the pieces of the fields that a person may decide on, doubtful pieces first. */
export function piecesOf(fields: readonly PublicField[]): Piece[] {
  const pieces = new Map<string, Piece>()
  for (const field of fields)
    for (const hit of field.hits) {
      if (!hit.mayStay) continue
      const wording = wordsOf(field, hit)
      pieces.set(wording, { words: wording, kind: hit.kind, doubt: hit.doubt ?? undefined, hidden: hit.by !== wording, decided: hit.decided })
    }
  return [...pieces.values()].sort((a, b) => Number(Boolean(b.doubt)) - Number(Boolean(a.doubt)))
}

/** The text that the positions of a field's marks refer to. */
export const typed = (field: PublicField) => field.worded ?? field.before

const wordsOf = (field: PublicField, hit: MaskHit) => typed(field).slice(hit.start, hit.start + hit.length)

/** How many pieces are hidden. */
export const hiddenIn = (fields: readonly PublicField[]) =>
  fields.reduce((sum, field) => sum + field.hits.filter(hit => hit.by !== wordsOf(field, hit)).length, 0)
