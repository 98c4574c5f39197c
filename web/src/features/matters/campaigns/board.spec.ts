import { expect, it } from 'vitest'
import { lastDays, markOf, narrowed, openOf, tally, type Board, type Narrowing } from './board'

const spot = (id: string, state: string, on: string | null = null, group: string | null = null) => ({ siteId: `site ${id}`, on, point: { id, state, group } })
const board = {
  spots: [
    spot('a', 'waiting', null, '一组'), spot('b', 'clean', '2026-11-02', '一组'), spot('c', 'found', '2026-11-02'), spot('d', 'found', '2026-11-03'),
    spot('e', 'removed'), spot('f', 'discovered'),
  ],
  problems: [
    { pointId: 'c', state: 'assigned', mendBy: '2026-12-01' }, { pointId: 'c', state: 'closed', mendBy: '2026-11-05' },
    { pointId: 'd', state: 'closed', mendBy: null }, { pointId: null, state: 'listed', mendBy: null },
    { pointId: 'f', state: 'assigned', mendBy: '2026-11-20' },
  ],
} as unknown as Board

it('marks a point as mended only when all its problems are closed, and lists unassigned problems first', () => {
  expect(board.spots.map(one => markOf(one, board))).toEqual(['waiting', 'clean', 'open', 'mended', 'aside', 'aside'])
  expect(openOf(board).map(one => one.mendBy)).toEqual([null, '2026-11-20', '2026-12-01'])
})

it.each<[Narrowing, string]>([
  [{}, 'abcdf'], [{ group: '一组' }, 'ab'], [{ group: '' }, 'cdf'], [{ day: '2026-11-02' }, 'bc'], [{ site: 'site d' }, 'd'], [{ mark: 'aside' }, 'ef'],
])('narrows by %j to the points %s', (by, ids) => {
  expect(narrowed(board, by).map(one => one.point.id).join('')).toBe(ids)
})

it('counts neither removed nor discovered points, nor their problems', () => {
  expect(tally(board, {})).toEqual({ points: 4, done: 3, left: 1, found: 2, waiting: 1, problems: 3, open: 1 })
})

it('shows at most five days, which end today and stay within the campaign', () => {
  const days = (today: string) => lastDays({ from: '2026-11-02', until: '2026-11-10' }, today).map(day => Number(day.slice(8)))
  expect(['2026-10-01', '2026-11-03', '2026-11-08', '2026-12-01'].map(days)).toEqual([[2], [2, 3], [4, 5, 6, 7, 8], [6, 7, 8, 9, 10]])
})
