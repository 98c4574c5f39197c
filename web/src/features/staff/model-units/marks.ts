import type { Schemas } from '@/api/served'

export type SheetLine = Schemas['ReadUnitSheetLine']

/** What is typed, by the code of its item. */
export type Marks = Record<string, { points: number | null, note: string }>

/** An earlier score stays; else the program's suggestion is filled in, and what it cannot count stays empty. */
export const firstMarks = (lines: readonly SheetLine[]): Marks => Object.fromEntries(lines.map(({ item, reading, points, note }) => {
  const suggested = reading?.suggested ?? null
  const why = suggested !== null && suggested < item.worth ? reading!.words : ''
  return [item.code, points === null ? { points: suggested, note: why } : { points, note: note ?? '' }]
}))

export const unscored = (lines: readonly SheetLine[], marks: Marks) =>
  Object.fromEntries(lines.map(({ item }) => [item.code, typeof marks[item.code]?.points === 'number' ? undefined : ['请填写得分。']]))

export const toSend = (marks: Marks) => Object.entries(marks).map(([code, { points, note }]) => ({ code, points: points ?? 0, note }))
