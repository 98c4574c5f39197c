import { get, queryText } from '@/api/client'
import type { Schemas } from '@/api/served'
import type { MapPoint } from '@/ui/map/points'
import type { MapView } from './view'

export type Columns = Schemas['MapColumnsView']
type SourceGroup = Columns['groups'][number]

/** The fields of a view by which the server filters sources. */
export const filterOf = (view: MapView) => ({ division: view.division || undefined, q: view.q, medium: view.medium || undefined, tag: view.tag || undefined })
export type Filter = ReturnType<typeof filterOf>

const fetchColumns = (filter: Filter) => get('/api/sources/map/columns', filter)
let hasVisited = false
let prefetch: { query: string, answer: Promise<Columns> } | undefined

/** On the first visit, prefetches the sources while the page's code is still loading. A later visit discards an unused response, which may belong to another
 * post. */
export function askAhead(filter: Filter) {
  prefetch = hasVisited ? undefined : { query: queryText(filter), answer: fetchColumns(filter) }
  hasVisited = true
  // The page reports the error when it uses the response.
  prefetch?.answer.catch(() => {})
}

/** Reads the sources that match the filter. A prefetched response is used only once. */
export function readSources(filter: Filter): Promise<Columns> {
  const pendingPrefetch = prefetch
  prefetch = undefined
  return pendingPrefetch?.query === queryText(filter) ? pendingPrefetch.answer : fetchColumns(filter)
}

/** Whether every source came with its name. */
export const isNamed = ({ groups }: Columns) => groups.every(group => group.names.length === group.ids.length)

/** Builds one source from the columns. Without coordinates it has no place, and its name is empty if the server sent none. */
function sourceOf(group: SourceGroup, number: number, divisionNames: readonly string[]) {
  const place: [lon: number, lat: number] | undefined =
    number < group.longitudes.length ? [group.longitudes[number]! / 1e6, group.latitudes[number]! / 1e6] : undefined
  return {
    id: group.ids[number]!, name: group.names[number] ?? '', condition: group.condition, conditionTone: group.conditionTone, place,
    where: `${divisionNames[group.divisions[number] ?? -1] ?? ''}${place ? '' : ' · 无坐标'}`,
  }
}

/** Returns the sources in one of the comma-separated conditions, or all sources when none is given. */
export function standing(columns: Columns, conditions: string): Columns {
  const wanted = conditions.split(',').filter(Boolean)
  return wanted.length === 0 ? columns : { ...columns, groups: columns.groups.filter(group => wanted.includes(group.condition)) }
}

/** The first sources of the list beside the map. */
export const firstOf = ({ groups, divisionNames }: Columns, most: number) =>
  groups.flatMap(group => group.names.slice(0, most).map((_, number) => sourceOf(group, number, divisionNames))).slice(0, most)

export function findSource({ groups, divisionNames }: Columns, id: string) {
  const group = groups.find(one => one.ids.includes(id))
  return group && sourceOf(group, group.ids.indexOf(id), divisionNames)
}

/** A point for each source with coordinates, the most severe first. @param names The names, by id, of sources that arrived without one. */
export function pointsOf({ groups }: Columns, names?: ReadonlyMap<string, string>): MapPoint[] {
  const points: MapPoint[] = []
  for (const { ids, names: ownNames, longitudes, latitudes, conditionTone: tone, condition: word } of groups) {
    longitudes.forEach((lon, number) => {
      const id = ids[number]!
      points.push({ id, lon: lon / 1e6, lat: latitudes[number]! / 1e6, label: ownNames[number] ?? names?.get(id) ?? '', tone, word })
    })
  }
  return points
}
