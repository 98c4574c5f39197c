import { useRouter } from 'vue-router'

/** Builds a choice field from rows; `pair` gives each row's key and label. */
export const choiceOf = <Row>(rows: readonly Row[] | undefined, pair: (row: Row) => readonly [string, string]) =>
  ({ kind: 'choice', choices: Object.fromEntries(rows?.map(pair) ?? []) as Record<string, string> }) as const

export const byName = (rows: readonly { id: string, name: string }[] | undefined) => choiceOf(rows, row => [row.id, row.name])

export const byText = (texts: readonly string[] | undefined) => choiceOf(texts, text => [text, text])

/** Returns a handler that opens the page of the entity that a form has just created. */
export function useOpening(list: string) {
  const router = useRouter()
  return (created: unknown) => router.push(`${list}/${(created as { id: string }).id}`)
}
