import TileLayer from 'ol/layer/Tile'
import XYZ from 'ol/source/XYZ'
import TileGrid from 'ol/tilegrid/TileGrid'
import { toProblem } from '@/api/problem'
import type { Schemas } from '@/api/served'

export type BaseMap = Schemas['BaseMapsView']

// The first level of the grid in degrees has two tiles side by side, each half of a single tile around the world.
const makeDegreeGrid = (last: number) => new TileGrid({
  extent: [-180, -90, 180, 90], origin: [-180, 90], tileSize: 256, resolutions: Array.from({ length: last + 1 }, (_, level) => 360 / 256 / 2 ** level),
})

// A failed image gives the page no reason, so its URL is fetched again to read the error.
async function fetchReason(address: string) {
  const answer = await fetch(address)
  return answer.status === 502 ? toProblem(502, await answer.json()).title : ''
}

/** The tile layers of a base map and, if it has them separately, of its place names. The server fetches the tiles; a failed tile leaves a gap. */
export function baseLayers(map: BaseMap, onFailure: (reason: string) => void) {
  let askedAt = -Infinity
  return (map.hasNames ? [0, 1] : [0]).map(part => {
    const addressOf = ([z, x, y]: (number | string)[]) => `/api/base-maps/${map.number}/${part}/${z}/${y}/${x}?edition=${map.edition}`
    const source = new XYZ({
      url: addressOf(['{z}', '{x}', '{y}']), maxZoom: map.lastLevel, transition: 0,
      // For drawing, CGCS2000 and WGS-84 are the same.
      ...(map.projection === 'EPSG:4490' ? { projection: 'EPSG:4326', tileGrid: makeDegreeGrid(map.lastLevel) } : {}),
    })
    source.on('tileloaderror', ({ tile }) => {
      if (performance.now() - askedAt < 30_000) return
      askedAt = performance.now()
      void fetchReason(addressOf(tile.getTileCoord())).catch(() => '').then(onFailure)
    })
    return new TileLayer({ source, zIndex: -2 + part })
  })
}
