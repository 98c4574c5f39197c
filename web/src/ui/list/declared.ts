import type { Page, Schemas } from '@/api/served'
import { shown, type ShownKeys } from '@/api/shown'
import { words, type Topic } from '@/api/words'
import type { StateWord } from '../tone'
import type { CellKind, Column, StateTab } from './columns'

/** A column as the server declares it. */
export interface ShownColumn {
  key: string
  label: string
  kind: CellKind | 'flag'
  /** Whether the column's cells are sent beside the rows instead of in them. */
  workedOut?: boolean
  /** In characters. */
  width?: number
  paragraph?: boolean
  hidden?: boolean
  none?: string
  sort?: string
  words?: keyof typeof words
}

/** A list as the server declares it. */
export interface ShownList {
  topic?: Topic
  sort?: string
  ticks?: boolean
  /** The list's rows have a state machine, and each of these permissions allows bulk actions. */
  many?: readonly string[]
  /** Each row comes with its next step, and the list can be narrowed to the rows that wait for the user. */
  steps?: boolean
  columns: readonly ShownColumn[]
  tabs: StateTab[]
  /** A filter without choices is a yes or no filter. */
  filters: readonly { key: string, label: string, choices?: Readonly<Record<string, string>> }[]
}

export type ColumnKey<P extends string> = P extends keyof ShownKeys ? ShownKeys[P] : string

/** What a page may change of a declared column. */
export type Look<Row> = Partial<Pick<Column<Row>, 'label' | 'kind' | 'minWidth' | 'hidden' | 'none' | 'words' | 'includes' | 'unprinted'>>
  & { text?: (row: Row) => string | number | null | undefined }

const declaredLists: Readonly<Record<string, ShownList>> = shown
const wordTables: Readonly<Record<keyof typeof words, Readonly<Record<string, StateWord>>>> = words

/** The declaration of the list at a path, which may hold ids. */
export const declaredAt = (path: string): ShownList | undefined =>
  declaredLists[path] ?? Object.entries(declaredLists).find(([pattern]) => new RegExp(`^${pattern.replace(/\{[^}]+\}/g, '[^/]+')}$`).test(path))?.[1]

/** The labels of a column that holds a state or a kind; empty for any other column. */
export const wordsOf = (column?: ShownColumn) => (column?.words ? wordTables[column.words] : {})

export type RowStep = Schemas['RowStep']

// The calculated cells are stored under a symbol, so that a row which a form sends back does not include them.
const CELLS = Symbol('cells')
interface Cells { values: Readonly<Record<string, unknown>>, running: readonly string[], next?: RowStep | null }
const cellsOf = (row: unknown) => (row as { [CELLS]?: Cells })[CELLS]

/** The step that a row waits for. */
export const stepOf = (row: unknown) => cellsOf(row)?.next ?? undefined

// The server names no person for the steps of the police and the prosecutor.
const outsideBodies: Readonly<Record<string, string>> = { 签收: '公安机关', 决定是否立案: '公安机关', 作出复议决定: '公安机关', 立案监督: '检察院', 告知刑事处理结果: '检察院' }

/** Who is awaited, in short. */
export const awaitedName = ({ awaited, type, step }: RowStep) =>
  (awaited.length > 1 ? `${awaited[0]}等` : awaited[0] ?? (type === 'crime-transfer' ? outsideBodies[step] : undefined) ?? '')

/** Attaches to each row the cells that the server calculated for it. */
export const withCells = <Row>(page: Page<Row>): Page<Row> =>
  (page.cells ? { ...page, items: page.items.map((row, at) => ({ ...row, [CELLS]: page.cells![at] })) } : page)

const PIXELS_A_CHARACTER = 7
const WIDEST = 300

function roomFor({ kind, width, paragraph }: ShownColumn, stateWords: Readonly<Record<string, StateWord>>) {
  if (kind === 'time' || kind === 'date' || kind === 'due') return undefined
  const longest = Math.max(0, ...Object.values(stateWords).map(({ word }) => word.length))
  if (longest && !width) return Math.min(WIDEST, kind === 'state' ? longest * 12 + 44 : longest * 14 + 26)
  return width ? Math.min(WIDEST, width * PIXELS_A_CHARACTER) : paragraph ? WIDEST : undefined
}

function columnOf<Row>(declared: ShownColumn): Column<Row> {
  const { key, label, kind, hidden, none, sort } = declared
  const cell = (row: Row) => (declared.workedOut ? cellsOf(row)?.values[key] : (row as Record<string, unknown>)[key])
  function text(row: Row) {
    const value = cell(row) as string | number | boolean | StateWord | null | undefined
    if (typeof value === 'boolean') return value ? '是' : '否'
    // Amounts come in yuan, and cells show fen.
    if (kind === 'money' && typeof value === 'number') return Math.round(value * 100)
    return typeof value === 'object' ? value?.word : value
  }
  return {
    key, label, hidden, none, text, kind: kind === 'flag' ? 'text' : kind, sort: declared.paragraph ? undefined : sort,
    words: declared.words && wordsOf(declared), minWidth: roomFor(declared, wordsOf(declared)),
    tone: declared.workedOut ? row => (cell(row) as StateWord | null | undefined)?.tone : undefined,
    done: kind === 'due' ? row => !cellsOf(row)?.running.includes(key) : undefined,
  }
}

/** The columns of a page. If the page names some, those come first and the others are hidden until the user chooses them. */
export function columnsOf<Row>(list: ShownList, shows?: readonly string[], looks: Partial<Record<string, Look<Row>>> = {}): Column<Row>[] {
  const columns = list.columns.map(one => ({ ...columnOf<Row>(one), ...shows && { hidden: !shows.includes(one.key) }, ...looks[one.key] }) as Column<Row>)
  return shows ? [...shows.flatMap(key => columns.filter(one => one.key === key)), ...columns.filter(one => !shows.includes(one.key))] : columns
}
