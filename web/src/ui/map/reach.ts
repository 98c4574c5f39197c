import { offset } from 'ol/sphere'

/** Longitude and latitude in degrees. */
export type Place = [lon: number, lat: number]

/** The queried part of the map: a ring, or an area drawn by hand. */
export type Reach = { middle: Place, km: number } | { corners: Place[] }

export const ringSizes = [3, 5, 10, 20]

/** The server calculates on a sphere of the same radius. */
const EARTH_RADIUS = 6_371_000

const degrees = (at: number) => String(Math.round(at * 1e5) / 1e5)

/** Formats a reach for the URL and the server: `110.1,33.8,5`, or the corners separated by semicolons. */
export const writeReach = (reach: Reach): string => ('km' in reach
  ? [...reach.middle.map(degrees), reach.km].join(',')
  : reach.corners.map(corner => corner.map(degrees).join(',')).join(';'))

export function readReach(text: string): Reach | undefined {
  const parts = text.split(';').map(part => part.split(',').map(Number))
  if (parts.some(part => part.some(number => !Number.isFinite(number)))) return undefined
  if (parts.length === 1 && parts[0]!.length === 3) {
    const [lon, lat, km] = parts[0] as [number, number, number]
    return km > 0 ? { middle: [lon, lat], km } : undefined
  }
  return parts.length >= 3 && parts.every(part => part.length === 2) ? { corners: parts as Place[] } : undefined
}

/** The sectors of a ring that the wind came from: for each hour, `half` degrees to either side, by default as wide as one of the eight directions. */
export const sectorsOf = (ring: { middle: Place, km: number }, from: readonly number[], half = 22.5): Place[][] => [...new Set(from)].map(degrees => {
  const arc = Array.from({ length: 10 }, (_, n) =>
    offset(ring.middle, ring.km * 1000, (degrees - half + n * half / 4.5) / 180 * Math.PI, EARTH_RADIUS) as Place)
  return [ring.middle, ...arc, ring.middle]
})

/** The border as corners; a ring is drawn on the sphere, so it is a little higher than wide in degrees. */
export const borderOf = (reach: Reach): Place[] => ('km' in reach
  ? Array.from({ length: 97 }, (_, n) => offset(reach.middle, reach.km * 1000, (n % 96) / 48 * Math.PI, EARTH_RADIUS) as Place)
  : [...reach.corners, reach.corners[0]!])
