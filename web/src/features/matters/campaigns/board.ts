import type { Answer, EntityOf } from '@/api/served'
import type { MapPoint } from '@/ui/map/points'
import { dateText, DAY, toMillis } from '@/ui/format'

export type Board = Answer<'/api/campaigns/{id}/board'>
export type Spot = Board['spots'][number]
export type Finding = Board['problems'][number]
export type Campaign = EntityOf<'/api/campaigns/{id}'>

/** The filter for the listed points. The group '' selects the points that have no group. */
export interface Narrowing { site?: string, group?: string, day?: string, mark?: Mark }

export const marks = {
  open: { word: '问题未整改', shape: 'diamond', tone: 'bad' },
  waiting: { word: '未查', shape: 'hollow', tone: 'near' },
  mended: { word: '已整改', shape: 'diamond', tone: 'blue' },
  clean: { word: '未发现问题', shape: 'dot', tone: 'good' },
  aside: { word: '已移除和新发现', shape: 'dot', tone: 'paused' },
} as const satisfies Record<string, Pick<MapPoint, 'word' | 'shape' | 'tone'>>
export type Mark = keyof typeof marks

/** The problems that are not closed: first those still to be assigned, then the others by deadline. */
export const openOf = (board: Board) => board.problems.filter(one => one.state !== 'closed')
  .sort((a, b) => (a.mendBy ?? '').localeCompare(b.mendBy ?? ''))

export function markOf({ point }: Spot, board: Board): Mark {
  if (point.state === 'removed' || point.state === 'discovered') return 'aside'
  if (point.state !== 'clean' && point.state !== 'found') return 'waiting'
  const pointProblems = board.problems.filter(one => one.pointId === point.id)
  return pointProblems.length === 0 ? 'clean' : pointProblems.some(one => one.state !== 'closed') ? 'open' : 'mended'
}

export const narrowed = (board: Board, { site, group, day, mark }: Narrowing) => board.spots.filter(spot =>
  (!site || spot.siteId === site) && (group === undefined || (spot.point.group ?? '') === group) && (!day || spot.on === day)
  && (mark ? markOf(spot, board) === mark : spot.point.state !== 'removed'))

/** Counts the points that match a filter, and their problems, by state. */
export function tally(board: Board, by: Narrowing) {
  const spots = narrowed(board, by).filter(spot => markOf(spot, board) !== 'aside')
  const ids = new Set(spots.map(spot => spot.point.id))
  const problems = board.problems.filter(one => ids.has(one.pointId ?? ''))
  const done = spots.filter(spot => spot.on).length
  return {
    points: spots.length, done, left: spots.length - done, found: spots.filter(spot => spot.point.state === 'found').length,
    waiting: spots.filter(spot => spot.point.state === 'waiting').length,
    problems: problems.length, open: problems.filter(one => one.state !== 'closed').length,
  }
}

/** The last five days of a campaign up to today. */
export function lastDays({ from, until }: Pick<Campaign, 'from' | 'until'>, today: string) {
  const last = today < from ? from : today < until ? today : until
  return [4, 3, 2, 1, 0].map(back => dateText(toMillis(last) - back * DAY)).filter(day => day >= from)
}
