import { get } from '@/api/client'
import type { Place } from './reach'

/** A division with the data that a simple map picture needs. */
export interface Region { code: string, name: string, middle?: Place, rings: Place[][] }

type Geometry = { type: 'Point' } | { type: 'Polygon', coordinates: Place[][] } | { type: 'MultiPolygon', coordinates: Place[][][] }

/** GeoJSON. A county without a border is a point in the middle of its sources; `bordered` says that none is lacking. */
export interface Ground { bordered: boolean, features: { properties: { code: string, name: string, centroid?: Place }, geometry: Geometry }[] }

/** Fetches the borders for the map of a division. Without a code, those of the installation's division. */
export const groundOf = async (code: string) => await get(`/api/regions/${code || '000000'}/ground`) as unknown as Ground

/** West, south, east and north of places, however many they are. */
export const boxOf = (places: readonly Place[]) => places.reduce<[number, number, number, number]>(
  ([west, south, east, north], [lon, lat]) => [Math.min(west, lon), Math.min(south, lat), Math.max(east, lon), Math.max(north, lat)], [180, 90, -180, -90])

// Nationalities whose names have more than one character.
const peoples = '蒙古|布依|朝鲜|土家|哈尼|哈萨克|傈僳|拉祜|东乡|纳西|景颇|柯尔克孜|仫佬|布朗|撒拉|毛南|仡佬|锡伯|普米|塔吉克|保安|裕固|独龙'
const rankSuffix = new RegExp(`(?<=..)(((${peoples})族?|.?族)*自治[县州]|(?<!自治)[区县市])$`)

/** 商州区 is 商州 on a map, and 长阳土家族自治县 is 长阳. */
export const shortRegion = (name: string) => name.replace(rankSuffix, '')

/** The subdivisions of a division, or the division itself if it has none. A division without a border has no rings. */
export async function regionsOf(code: string): Promise<Region[]> {
  const { features } = await groundOf(code)
  return features.map(({ properties, geometry }) => ({
    code: properties.code,
    name: shortRegion(properties.name),
    middle: properties.centroid,
    rings: geometry.type === 'Point' ? [] : geometry.type === 'Polygon' ? geometry.coordinates : geometry.coordinates.flat(),
  }))
}
