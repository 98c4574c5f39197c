import type { Division } from '@/frame/divisions'

/** A division as a line of a picker. */
export interface DivisionRow { code: string, name: string, depth: number, within: string }

const most = 60

/** The tree in reading order, below the divisions that lie above its root. */
export function rowsOf(tree: readonly Division[], above: readonly { code: string, name: string }[] = []): DivisionRow[] {
  const walk = (level: readonly Division[], depth: number, within: string): DivisionRow[] =>
    level.flatMap(({ code, name, children }) => [{ code, name, depth, within }, ...walk(children ?? [], depth + 1, name)])
  return [...above.map(({ code, name }, depth) => ({ code, name, depth, within: '' })), ...walk(tree, above.length, '')]
}

/** The rows that a picker shows: the first matches of the typed text, or else as many whole levels as fit in a short list, plus the chosen division. */
export function offered(rows: readonly DivisionRow[], typed: string, chosen?: string | null): DivisionRow[] {
  const text = typed.replace(/\s/g, '')
  if (text) return rows.filter(one => one.name.includes(text) || one.code.startsWith(text) || (one.within + one.name).startsWith(text)).slice(0, most)
  const downTo = (depth: number) => rows.filter(one => one.depth <= depth)
  const levels = [4, 3, 2, 1, 0].map(downTo).find(some => some.length <= most) ?? downTo(0).slice(0, most)
  return rows.filter(one => one.code === chosen || levels.includes(one))
}
