import type { Schemas } from '@/api/served'

export interface Condition { field: string, sign: Schemas['CrossSign'], value: string, other?: string }

/** Converts a bureau's own check to its form values. Without an argument, returns an empty form. */
export function ownOf(saved?: Schemas['OwnCheck'] | null) {
  const copy = (conditions: readonly Schemas['CrossCondition'][] = []): Condition[] =>
    conditions.map(({ field, sign, value, other }) => ({ field, sign, value: value ?? '', other: other ?? undefined }))
  return {
    title: saved?.title ?? '', shape: saved?.shape ?? 'missing', table: saved?.table ?? '', with: saved?.with ?? undefined,
    by: [...saved?.by ?? ['单位']], counted: saved?.counted ?? undefined, metres: saved?.metres ?? 500, nextStep: saved?.nextStep ?? '',
    where: copy(saved?.where), keep: copy(saved?.keep),
  }
}
