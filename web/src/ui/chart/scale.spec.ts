import { expect, it } from 'vitest'
import { showLonePoints, spread, ticksOf, timeTicks } from './scale'
import { toMillis } from '../format'

it('numbers on an axis are round and go over all that is drawn', () => {
  expect(ticksOf(0, 493, 3)).toEqual([0, 200, 400, 600])
  expect(ticksOf(0, 0.24, 4)).toEqual([0, 0.1, 0.2, 0.3])
  expect(ticksOf(6.2, 8.9, 3)).toEqual([6, 7, 8, 9])
})

it('a value between two gaps is drawn, and a line stays as it is', () => {
  expect(showLonePoints('M10.0 5.5M20.0 6.0L30.0 7.0M50.5 8.0')).toBe('M6 5.5L14 5.5M20.0 6.0L30.0 7.0M46.5 8.0L54.5 8.0')
})

it('times on an axis stand on Beijing midnights, and hours between them', () => {
  const words = (from: string, to: string, most: number) => timeTicks(toMillis(from), toMillis(to), most).map(tick => tick.word)
  expect(words('2026-12-11 14:00', '2026-12-14 14:00', 7)).toEqual(['12:00', '12月12日', '12:00', '12月13日', '12:00', '12月14日', '12:00'].slice(1))
  expect(words('2026-12-18 00:00', '2026-12-18 12:00', 4)).toEqual(['12月18日', '03:00', '06:00', '09:00', '12:00'])
})

it('names at the ends of lines keep a line between them and stay inside', () => {
  expect(spread([10, 12, 40], 14, 0, 100)).toEqual([10, 24, 40])
  expect(spread([95, 96], 14, 0, 100)).toEqual([86, 100])
})
