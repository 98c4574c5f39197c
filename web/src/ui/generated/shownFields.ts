import { wordsOf, type ShownColumn } from '../list/declared'
import { dayText, numberText, shortText, type Instant } from '../format'

/** A row whose fields only the interface document knows. */
export type ShownRow = Readonly<Record<string, unknown>>

/** The value of a field as people read it; empty while there is none. */
export function textOf(field: ShownColumn, row: ShownRow): string {
  const value = row[field.key] as Instant | boolean | null | undefined
  if (value === null || value === undefined) return ''
  if (typeof value === 'boolean') return value ? '是' : '否'
  if (field.words) return wordsOf(field)[String(value)]?.word ?? String(value)
  if (field.kind === 'time') return shortText(value)
  if (field.kind === 'date') return dayText(value)
  // A deadline's last day is stored as that day or as its last instant, and is shown as a day.
  if (field.kind === 'due') return String(value).includes('T') && !shortText(value).endsWith('23:59') ? shortText(value) : dayText(value)
  return typeof value === 'number' ? numberText(value) : String(value)
}
