import type { ShownField } from '@/api/shown'
import { words } from '@/api/words'
import type { Column } from '../list/columns'
import type { StateWord } from '../tone'
import { dateText, minuteText, numberText, type Instant } from '../words'

/** A row whose fields only the interface document knows. */
export type ShownRow = Readonly<Record<string, unknown>>

const known: Readonly<Record<keyof typeof words, Readonly<Record<string, StateWord>>>> = words

/** The words of a field that holds a state or a kind; none of any other. */
export const wordsOf = (field?: ShownField) => (field?.words ? known[field.words] : {})

/** The value of a field as people read it; empty while there is none. */
export function textOf(field: ShownField, row: ShownRow): string {
  const value = row[field.key] as Instant | boolean | null | undefined
  if (value === null || value === undefined) return ''
  if (typeof value === 'boolean') return value ? '是' : '否'
  if (field.words) return wordsOf(field)[String(value)]?.word ?? String(value)
  if (field.kind === 'time') return minuteText(value)
  if (field.kind === 'date') return dateText(value)
  // A last day is kept as that day or as its last instant, and is read as a day.
  if (field.kind === 'due') return String(value).includes('T') && !minuteText(value).endsWith('23:59') ? minuteText(value) : dateText(value)
  return typeof value === 'number' ? numberText(value) : String(value)
}

export function columnOf(field: ShownField): Column<ShownRow> {
  const { key, label, kind, hidden, none } = field
  const look = { key, label, hidden, none, sort: field.sorts && !field.paragraph && !field.words }
  return kind === 'flag' ? { ...look, text: row => textOf(field, row) }
    : { ...look, kind, words: field.words && wordsOf(field), minWidth: field.paragraph ? 300 : undefined }
}
