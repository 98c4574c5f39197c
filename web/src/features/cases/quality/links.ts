import type { Schemas } from '@/api/served'
import { ordinalOf } from '../ordinary/violations'

/** The ticks of the table of elements and evidence. */
export const linksOf = (proofs: readonly Schemas['ElementProof'][]): Schemas['EvidenceLink'][] =>
  proofs.flatMap(({ element, evidenceIds }) => evidenceIds.map(evidenceId => ({ elementId: element.id, evidenceId })))

/** The elements of each violation apart, under their own names; a single violation needs no title. */
export const blocksOf = ({ violations, elements }: {
  violations: readonly { number: number, causeName: string }[], elements: readonly Pick<Schemas['ElementProof'], 'element'>[]
}) => violations.map(({ number, causeName }) => ({
  title: violations.length > 1 ? `${ordinalOf(number)}：${causeName}` : '',
  elements: elements.map(one => one.element).filter(({ id }) => Number(id.split('/')[1] ?? 1) === number)
    .map(element => ({ ...element, own: element.name.replace(`${ordinalOf(number)}：`, '') })),
}))
