import { get } from '@/api/client'
import type { Schemas } from '@/api/served'

export type EntryTable = Schemas['EntryTable']
export type EntryKind = Schemas['EntryKind']
export type EntryField = Schemas['EntryField']
export type Entry = Schemas['ReadEntriesView']

let tablePromise: Promise<EntryTable> | undefined
/** The table of entry kinds that files can hold, fetched only once. */
export const entryTable = () => (tablePromise ??= get('/api/entries/kinds').catch((thrown: unknown) => { tablePromise = undefined; throw thrown }))

export const answerText = (field: EntryField, answers: Record<string, string>) => {
  const text = answers[field.code]
  return text === undefined ? '' : `${text}${field.unit ? ` ${field.unit}` : ''}`
}
/** The entry kinds that apply to this kind of source, grouped by part of the file, plus any other kinds that already have entries. */
export function groupsOf(table: EntryTable, source: string, entered: readonly { kind: string }[]) {
  const groups = new Map<string, EntryKind[]>()
  const parts = table.sources.find(one => one.code === source)?.groups ?? []
  for (const kind of table.entries)
    if (entered.some(entry => entry.kind === kind.code) || ((!kind.for.length || kind.for.includes(source)) && (!parts.length || parts.includes(kind.group))))
      groups.set(kind.group, [...groups.get(kind.group) ?? [], kind])
  return [...groups]
}
