export interface Said<Column> { column: Column, message: string }

const MIN_ROWS = 3
// A remark that begins by quoting its cell is the same remark whatever the cell holds.
const withoutCell = (message: string) => message.replace(/^“[^”]*”/, '所填内容')
const keyOf = ({ column, message }: Said<unknown>) => `${String(column)}|${withoutCell(message)}`

/** Finds the remarks shared by many rows, the most frequent first, to be shown once above the table. Takes the remarks of each row. */
export function commonRemarks<Column>(rows: readonly (readonly Said<Column>[])[]) {
  const tallies = new Map<string, Said<Column> & { count: number }>()
  for (const remarks of rows) {
    for (const [key, { column, message }] of new Map(remarks.map(one => [keyOf(one), one]))) {
      const before = tallies.get(key)
      tallies.set(key, { column, count: (before?.count ?? 0) + 1, message: !before || before.message === message ? message : withoutCell(message) })
    }
  }
  return {
    list: [...tallies.values()].filter(one => one.count >= MIN_ROWS).sort((one, other) => other.count - one.count),
    has: (remark: Said<Column>) => (tallies.get(keyOf(remark))?.count ?? 0) >= MIN_ROWS,
  }
}
