import { expect, it } from 'vitest'
import { firstMarks, toSend, unscored, type SheetLine } from './marks'

const line = (code: string, suggested: number | null, points: number | null = null) =>
  ({ item: { code, worth: 5 }, reading: { suggested, words: '缺两人' }, points, note: null }) as unknown as SheetLine

it('starts from an earlier score or else the suggestion, explains lost points, and takes nought for a score', () => {
  const lines = [line('full', 5), line('short', 0), line('scored', 3, 0), line('open', null)]
  const marks = firstMarks(lines)
  expect(marks).toEqual({ full: { points: 5, note: '' }, short: { points: 0, note: '缺两人' }, scored: { points: 0, note: '' }, open: { points: null, note: '' } })
  expect(unscored(lines, marks)).toEqual({ open: ['请填写得分。'] })
  expect(toSend(marks).map(mark => mark.points)).toEqual([5, 0, 0, 0])
})
