import type { Schemas } from '@/api/served'

export type SheetLine = Schemas['ReadUnitSheetLine']

/** The points and notes entered, keyed by item code. */
export type Marks = Record<string, { points: number | null, note: string }>

/** The initial marks: an earlier score if there is one, otherwise the program's suggestion. Items that the program cannot calculate stay empty. */
export const firstMarks = (lines: readonly SheetLine[]): Marks => Object.fromEntries(lines.map(({ item, reading, points, note }) => {
  const suggested = reading?.suggested ?? null
  const why = suggested !== null && suggested < item.worth ? reading!.words : ''
  return [item.code, points === null ? { points: suggested, note: why } : { points, note: note ?? '' }]
}))

export const unscored = (lines: readonly SheetLine[], marks: Marks) =>
  Object.fromEntries(lines.map(({ item }) => [item.code, typeof marks[item.code]?.points === 'number' ? undefined : ['请填写得分。']]))

export const toSend = (marks: Marks) => Object.entries(marks).map(([code, { points, note }]) => ({ code, points: points ?? 0, note }))
