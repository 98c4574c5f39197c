import type { Schemas } from '@/api/served'
import { WARNING_COLUMN, type Batch } from './batch'

export type SheetView = Schemas['ImportColumnsView']
export type ShownRow = SheetView['sheet']['rows'][number]
type Verdict = Schemas['ValueVerdict']
export interface Choice { at: number, column: string | null, unit?: string, skip?: boolean }

/** The column mapping that a person has chosen for a file. */
export interface Reading { choices: Choice[], given: Record<string, string>, remember: boolean }

/** The check result of one row; `cells` is keyed by the title of a factor's column in the template. */
export interface RowNote { text: string, look: Verdict | 'refused', cells: Record<string, Verdict> }

export const fieldsOf = (view: SheetView, { choices, given, remember }: Reading) =>
  ({ sheet: view.sheet.name, head: String(view.head), mapping: JSON.stringify(choices), given: JSON.stringify(given), remember: String(remember) })

/** Form fields for the chosen sheet and its last heading row, where a person has specified them. */
export const placeFields = (where: { head?: number, sheet?: string } = {}) =>
  Object.fromEntries(Object.entries(where).map(([name, value]) => [name, String(value)]))

export const lettersOf = (at: number): string => (at < 26 ? '' : lettersOf(Math.floor(at / 26) - 1)) + String.fromCharCode(65 + at % 26)

/** 二氧化硫折算 is the converted value of 二氧化硫. Any other title has no part. */
export function partOf(title: string, view: SheetView) {
  const [, factor, part] = /^(.+?)(折算|排放量|有效小时数|人工标记|标记)$/.exec(title) ?? []
  return factor && part && view.columns.some(one => one.title === factor) ? { factor, part } : { factor: title, part: '' }
}

/** The check results of the sheet that is shown, by row number. */
export function notesOf(batch: Batch, view: SheetView) {
  const isOnSheet = (row: { sheet?: string | null }) => !row.sheet || row.sheet === view.sheet.name
  const notes = new Map<number, RowNote>((batch.verdicts?.rows ?? []).filter(isOnSheet).map(row => [row.number, { ...row, look: row.verdict }]))
  for (const row of batch.rows.filter(isOnSheet)) {
    const verdictNote = notes.get(row.number)
    const cells = verdictNote?.cells ?? {}
    // An unread column is marked in the header, once for all its rows.
    const fault = row.faults.find(one => one.column >= 0 || one.column === WARNING_COLUMN || row.outcome !== 'waiting')
    const leftOut = row.faults.find(one => one.column === WARNING_COLUMN)
    if (row.outcome === 'known') notes.set(row.number, { text: (leftOut ?? row.notes[0])?.message ?? '已有，跳过', look: 'compliant', cells: {} })
    else if (fault && verdictNote?.look !== 'waiting') {
      notes.set(row.number, row.outcome === 'waiting' ? { text: '待您确认', look: 'waiting', cells } : { text: fault.message, look: 'refused', cells })
    } else if (row.outcome === 'changed') notes.set(row.number, { text: `更正已导入的数据；${verdictNote?.text ?? ''}`, look: verdictNote?.look ?? 'compliant', cells })
    else if (!verdictNote) notes.set(row.number, { text: '存入，不判定', look: 'compliant', cells })
  }
  return notes
}

/** The rows for display, with each long run of rows that need no attention folded to its first and last rows. */
export function folded(rows: readonly ShownRow[], isPlain: (row: ShownRow) => boolean, opened: ReadonlySet<number>) {
  const lines: ({ row: ShownRow } | { from: number, to: number, count: number })[] = []
  for (let at = 0; at < rows.length;) {
    let end = at
    while (end < rows.length && isPlain(rows[end]!)) end++
    const head = lines.some(line => 'row' in line && line.row.part === 'row') ? 1 : 5
    const foldedRows = rows.slice(at + head, end - 1)
    end = Math.max(end, at + 1)
    if (foldedRows.length > 3 && isPlain(rows[at]!) && !opened.has(foldedRows[0]!.number)) {
      lines.push(...rows.slice(at, at + head).map(row => ({ row })),
        { from: foldedRows[0]!.number, to: foldedRows[foldedRows.length - 1]!.number, count: foldedRows.length })
      at = end - 1
    }
    lines.push(...rows.slice(at, end).map(row => ({ row })))
    at = end
  }
  return lines
}
