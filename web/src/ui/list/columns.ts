import type { StateWord, Tone } from '../tone'

/** How a cell is shown. Absent values show `none`, never blank. */
export type CellKind = 'text' | 'number' | 'money' | 'time' | 'date' | 'state' | 'due'

type Text<Row> = (row: Row) => string | number | null | undefined

/** A column shows a field of the row, or text made from the row. Its key names its slot `cell-<key>`. */
export type Column<Row> = Look<Row> & ({ key: keyof Row & string, text?: undefined } | { key: string, text: Text<Row> })

interface Look<Row> {
  label: string
  /** Shown in the heading, in brackets. */
  unit?: string
  kind?: CellKind
  width?: number
  minWidth?: number
  /** `true` sorts by the column's key; a string sorts by that name. */
  sort?: boolean | string
  /** Not shown until chosen in the column chooser. */
  hidden?: boolean
  /** Words by value; with `kind: 'state'` in their tones. */
  words?: Readonly<Record<string, StateWord>>
  /** The colour of a state that has no `words`. */
  tone?: (row: Row) => Tone | undefined
  /** For `kind: 'due'`: whether the deadline no longer runs, so that it cannot be overdue. */
  done?: (row: Row) => boolean
  /** Word for an absent value: 未监测, 缺失, 未到期 …; without it 无, for `kind: 'due'` 无时限. */
  none?: string
  /** Keys of other columns whose values this cell shows too: an export has them beside it. */
  includes?: readonly string[]
  /** Left out of the printed list, for instance because it may point to an informant. */
  unprinted?: boolean
}

/** A tab of a list. An `across` tab has rows of several states, which also appear under their own tabs and are not counted again. */
export interface StateTab { key: string, word: string, across?: boolean, /** It counts under 全部 and has no button. */ hidden?: boolean }

/** The number of rows under 全部. */
export const countAll = (tabs: readonly Pick<StateTab, 'key' | 'across'>[], counts?: Readonly<Record<string, number>> | null) =>
  counts?.all ?? tabs.reduce((sum, one) => sum + (one.across ? 0 : counts?.[one.key] ?? 0), 0)

/** Joins the counts that are not zero, each before its words. */
export const sayCounts = (otherwise: string, ...parts: [count: number | undefined, words: string][]) =>
  parts.filter(([count]) => count).map(part => part.join(' ')).join('，') || otherwise

/** What a list says while it has no rows. */
export interface Empty {
  title: string
  /** What the list is for and how rows get into it. It is also shown below the rows. */
  detail?: string
  /** The page on which the first row is created, if that is a different page. */
  from?: string
}

/** A tab for each state, in their order. */
export const tabsOf = (states: Readonly<Record<string, StateWord>>): StateTab[] => Object.entries(states).map(([key, { word }]) => ({ key, word }))

export const headOf = <Row>({ label, unit, kind }: Column<Row>) => {
  const shownUnit = unit ?? (kind === 'money' && !label.includes('元') ? '元' : undefined)
  return shownUnit ? `${label}（${shownUnit}）` : label
}

/**
 * The columns for a firm that sees one plant. Its own name and county are hidden, and the next text names the row.
 * A cell that the page draws itself has no link to the row, so it cannot lead.
 */
export function forOnePlant<Row>(columns: Column<Row>[], isDrawnByPage: (key: string) => boolean): Column<Row>[] {
  const repeats = ({ key }: Column<Row>) => key === 'enterpriseName' || key === 'divisionName'
  const canLead = (column: Column<Row>) => !repeats(column) && !column.hidden && (column.kind ?? 'text') === 'text' && !isDrawnByPage(column.key)
  const first = (repeats(columns[0]!) && columns.find(canLead)) || columns[0]!
  return [first, ...columns.filter(column => column !== first).map(column => (repeats(column) ? { ...column, hidden: true } : column))]
}

export const isFigure = <Row>({ kind }: Column<Row>) => kind === 'number' || kind === 'money'

export const FIXED_WIDTHS = { ticks: 42, verdict: 210, step: 176, actions: 130 }
const widths: Partial<Record<CellKind, number>> = { number: 112, money: 116, time: 158, date: 122, state: 96, due: 156 }

/** Room for the head and the usual content, so that neither is cut. */
export function roomOf<Row>(column: Column<Row>): number {
  const head = [...headOf(column)].reduce((sum, sign) => sum + (sign.charCodeAt(0) > 255 ? 13.5 : 8), 0) + 28 + (column.sort ? 30 : 0)
  return Math.ceil(Math.max(column.minWidth ?? widths[column.kind ?? 'text'] ?? 110, head))
}

/** The first column names the row, and has more room. */
const plannedWidth = <Row>(column: Column<Row>, first: boolean) => column.width ?? (first ? column.minWidth ?? 220 : roomOf(column))

/** Below this the table is wider than any window we fit (zoomed, narrow): it keeps its columns and scrolls. */
const LEAST_WIDTH = 900

/**
 * Columns shown while nobody has chosen: those not hidden, as many from the left as the width holds without scrolling sideways.
 * `width` in pixels; 0 when not measured yet, then all.
 */
export function fittingColumns<Row>(columns: readonly Column<Row>[], width: number): string[] {
  const defaultColumns = columns.filter(column => !column.hidden)
  if (width < LEAST_WIDTH) return defaultColumns.map(column => column.key)
  let room = width
  const shown: string[] = []
  for (const column of defaultColumns) {
    room -= plannedWidth(column, column === columns[0])
    if (room < 0 && shown.length > 1) break
    shown.push(column.key)
  }
  return shown
}

/** The least width of each column, by key. Where cells are cut, the space that other columns do not use goes to them: first to the column that lacks least, so
 * that most are whole. `needs` are the measured widths, by heading. */
export function sharedWidths<Row>(columns: readonly Column<Row>[], width: number, needs: ReadonlyMap<string, number>): Record<string, number> {
  const all = columns.map((column, at) => {
    const planned = plannedWidth(column, at === 0)
    return { key: column.key, planned, need: column.width ?? needs.get(headOf(column)) ?? planned }
  })
  if (all.every(({ planned, need }) => need <= planned)) return Object.fromEntries(all.map(({ key, planned }) => [key, planned]))
  const totalWidth = Math.max(Math.floor(width), all.reduce((sum, { planned }) => sum + planned, 0))
  let spare = all.reduce((left, { planned, need }) => left - Math.min(planned, need), totalWidth)
  return Object.fromEntries(all.sort((a, b) => a.need - a.planned - (b.need - b.planned)).map(({ key, planned, need }) => {
    const extraWidth = Math.min(spare, need - planned)
    spare -= Math.max(0, extraWidth)
    return [key, planned + extraWidth]
  }))
}

/** The keys of the columns to export, so that the export contains everything that the shown columns do. */
export const exportKeys = <Row>(shown: readonly Column<Row>[]) => [...new Set(shown.flatMap(({ key, includes = [] }) => [key, ...includes]))]

export const sortKey = <Row>(column: Column<Row>) => (column.sort === true ? column.key : column.sort || undefined)

export const valueOf = <Row>(column: Column<Row>, row: Row): unknown =>
  (column.text ? column.text(row) : row[column.key])
