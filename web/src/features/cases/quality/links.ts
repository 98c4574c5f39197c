import type { Schemas } from '@/api/served'
import { ordinalOf } from '../ordinary/violations'

/** The links that are ticked in the table of elements and evidence. */
export const linksOf = (proofs: readonly Schemas['ElementProof'][]): Schemas['EvidenceLink'][] =>
  proofs.flatMap(({ element, evidenceIds }) => evidenceIds.map(evidenceId => ({ elementId: element.id, evidenceId })))

/** Groups the elements by violation, with names that omit the violation's ordinal. A single violation needs no title. */
export const blocksOf = ({ violations, elements }: {
  violations: readonly { number: number, causeName: string }[], elements: readonly Pick<Schemas['ElementProof'], 'element'>[]
}) => violations.map(({ number, causeName }) => ({
  title: violations.length > 1 ? `${ordinalOf(number)}：${causeName}` : '',
  elements: elements.map(one => one.element).filter(({ id }) => Number(id.split('/')[1] ?? 1) === number)
    .map(element => ({ ...element, own: element.name.replace(`${ordinalOf(number)}：`, '') })),
}))
