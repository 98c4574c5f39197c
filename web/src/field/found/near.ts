import type { Schemas } from '@/api/served'
import { metres, type Point } from '../link/place'

export type Area = Schemas['SurroundingsArea']
export type Source = Schemas['SurroundingsSource']

/** A plant is registered as a single point, and its fence may be this many metres from that point. */
export const nearMetres = 500

/** The sources that have a position, the nearest first. */
export const byDistance = (sources: readonly Source[], from: Point) => sources
  .flatMap(source => source.longitude === null || source.latitude === null ? []
    : [{ source, away: metres(from, { longitude: source.longitude, latitude: source.latitude }) }])
  .sort((one, other) => one.away - other.away)

const keyOf = (name: string) => name.normalize('NFKC').replace(/[\s()]/g, '')

/** The sources that match a typed name or credit code, at any distance. */
export function byName(sources: readonly Source[], name: string, creditCode: string) {
  const key = keyOf(name)
  return sources.filter(one => (creditCode && one.party?.creditCode === creditCode) || (key.length >= 3 && keyOf(one.name).includes(key)))
}

function countCrossings(ring: readonly number[][], { longitude: x, latitude: y }: Point) {
  return ring.filter((corner, at) => {
    const [[ax, ay], [bx, by]] = [corner, ring[(at + 1) % ring.length]] as [[number, number], [number, number]]
    return ay > y !== by > y && x < (bx - ax) * (y - ay) / (by - ay) + ax
  }).length
}

/** The code of the county that contains a place; empty if unknown. Development zones come last in the list and lie within counties. */
export function countyAt(counties: Area['counties'], at: Point | undefined, sources: readonly Source[] = []) {
  if (counties.length === 1) return counties[0]!.code
  const containing = counties.filter(one => at && one.rings.reduce((sum, ring) => sum + countCrossings(ring, at), 0) % 2 === 1).pop()
  if (containing || !at) return containing?.code ?? ''
  // A county whose border is not loaded is identified from a nearby source.
  const nearSource = byDistance(sources, at).find(one => one.away <= nearMetres)
  return counties.find(one => one.rings.length === 0 && nearSource?.source.division.startsWith(one.code))?.code ?? ''
}
