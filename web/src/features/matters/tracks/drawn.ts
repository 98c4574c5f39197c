import { words } from '@/api/words'
import type { MapLine, MapPoint } from '@/ui/map/points'
import { shortText } from '@/ui/format'
import type { Fence, PersonTrack } from './outing'

/** One line for each continuous run of points, so that no line crosses a gap. The first officer's lines are emphasised. */
export const linesOf = (tracks: readonly PersonTrack[]): MapLine[] => tracks.flatMap((person, at) => person.track.lines
  .filter(line => line.length > 1)
  .map(line => ({ name: person.name, strong: at === 0, corners: line.map(point => [point.longitude, point.latitude] as const) })))

/** Markers for the start and end of each line and for the doubtful points. */
export const marksOf = (tracks: readonly PersonTrack[]): MapPoint[] => tracks.flatMap(({ personId, name, track }) => [
  ...track.lines.flatMap((line, at) => [
    { point: line[0]!, sign: at === 0 ? '起' : '续', word: at === 0 ? '起点' : '中断后继续', tone: 'blue' as const },
    ...at < track.lines.length - 1 && line.length > 1 ? [{ point: line[line.length - 1]!, sign: '断', word: '此后中断', tone: 'paused' as const }] : [],
  ]),
  ...track.doubted.map(({ point, why }) => ({ point, sign: why === 'jump' ? '跳' : '疑', ...words.PointDoubt[why] })),
].map(({ point, ...mark }) => ({ id: `${personId} ${point.at}`, lon: point.longitude, lat: point.latitude, label: `${name} ${shortText(point.at)}`, ...mark })))

/** The centre and zoom at which the lines and the fence fit into about 380 pixels; empty if there is nothing to show. */
export function lookAt(tracks: readonly PersonTrack[], fence?: Fence | null): string {
  const fenceDegrees = (fence?.metres ?? 0) / 90_000
  const places = [
    ...tracks.flatMap(person => person.track.lines.flat()),
    ...fence ? [-fenceDegrees, fenceDegrees].map(by => ({ longitude: fence.longitude + by, latitude: fence.latitude + by })) : [],
  ]
  if (places.length === 0) return ''
  const [lonRange, latRange] = (['longitude', 'latitude'] as const).map(key => {
    const sorted = places.map(place => place[key]).sort((a, b) => a - b)
    return { middle: (sorted[0]! + sorted[sorted.length - 1]!) / 2, span: sorted[sorted.length - 1]! - sorted[0]! }
  })
  const degrees = Math.max(lonRange!.span, latRange!.span / Math.cos(latRange!.middle * Math.PI / 180), 0.004)
  return `${lonRange!.middle.toFixed(4)},${latRange!.middle.toFixed(4)},${Math.log2(360 / degrees * 380 / 256).toFixed(1)}`
}
