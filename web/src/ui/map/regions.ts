import { get } from '@/api/client'
import type { Place } from './reach'

/** A division as a plain picture needs it. */
export interface Region { code: string, name: string, middle?: Place, rings: Place[][] }

interface Feature { properties: { code: string, name: string, centroid?: Place }, geometry: { type: string, coordinates: Place[][] | Place[][][] } }

/** 商州区 is 商州 on a map. */
export const shortRegion = (name: string) => name.replace(/(?<=..)[区县市]$/, '')

/** The divisions below one, or itself where it has none. */
export async function regionsOf(code: string): Promise<Region[]> {
  const { features } = await get(`/api/regions/${code}`) as unknown as { features: Feature[] }
  return features.map(({ properties, geometry }) => ({
    code: properties.code,
    name: shortRegion(properties.name),
    middle: properties.centroid,
    rings: geometry.type === 'Polygon' ? geometry.coordinates as Place[][] : (geometry.coordinates as Place[][][]).flat(),
  }))
}
