import type { Coordinate } from 'ol/coordinate'
import { containsExtent } from 'ol/extent'
import type { FeatureLike } from 'ol/Feature'
import Feature from 'ol/Feature'
import GeoJSON from 'ol/format/GeoJSON'
import LineString from 'ol/geom/LineString'
import MultiPolygon from 'ol/geom/MultiPolygon'
import Point from 'ol/geom/Point'
import Polygon from 'ol/geom/Polygon'
import ImageLayer from 'ol/layer/Image'
import VectorLayer from 'ol/layer/Vector'
import { fromLonLat } from 'ol/proj'
import ImageCanvas from 'ol/source/ImageCanvas'
import VectorSource from 'ol/source/Vector'
import { Circle, Fill, RegularShape, Stroke, Style, Text } from 'ol/style'
import { paint, type Crowd } from './crowd'
import { freePlace } from './freePlace'
import { toneColours, troubled, type MapArea, type MapLine, type MapPoint } from './points'
import type { Place } from './reach'

const font = '12px "PingFang SC","Microsoft YaHei","Noto Sans SC","Noto Sans CJK SC",sans-serif'
const halo = new Stroke({ color: '#ffffff', width: 3 })

/** Borders of divisions, with their names where they hide the fewest points. */
export function borderLayer(overTiles: () => boolean, points: () => Coordinate[]) {
  return new VectorLayer({
    source: new VectorSource(),
    declutter: true,
    style: (feature, resolution) => {
      const middle = middleOf(feature.getGeometry())
      const [offsetX, offsetY] = middle ? freePlace(middle, points(), resolution) : [0, 0]
      return [
        new Style({ fill: overTiles() ? undefined : new Fill({ color: 'rgba(255,255,255,.85)' }), stroke: new Stroke({ color: '#8fb7ae', width: 1.2 }) }),
        new Style({
          geometry: middle && new Point(middle),
          text: new Text({
            text: String(feature.get('name') ?? ''), font, offsetX, offsetY, fill: new Fill({ color: '#55605b' }), stroke: halo,
            overflow: true,
          }),
        }),
      ]
    },
  })
}

// The point that represents an area without a border, or else a point inside the area; for an area with islands, inside its largest part.
function middleOf(geometry: unknown): Coordinate | undefined {
  if (geometry instanceof Point) return geometry.getCoordinates()
  if (geometry instanceof Polygon) return geometry.getInteriorPoint().getCoordinates().slice(0, 2)
  if (!(geometry instanceof MultiPolygon)) return undefined
  return middleOf(geometry.getPolygons().reduce((one, other) => (other.getArea() > one.getArea() ? other : one)))
}

/** Features of a GeoJSON text in degrees. */
export const readBorders = (geojson: object) =>
  new GeoJSON().readFeatures(geojson, { dataProjection: 'EPSG:4326', featureProjection: 'EPSG:3857' })

/** The layer of the queried area, above the ground and below the points. */
export const reachLayer = () => new VectorLayer({
  source: new VectorSource(),
  style: new Style({ fill: new Fill({ color: 'rgba(47,111,183,.10)' }), stroke: new Stroke({ color: toneColours.blue, width: 2 }) }),
  zIndex: 5,
})

/** Named areas over the ground: grids. */
export const namedAreaLayer = () => new VectorLayer({
  source: new VectorSource(),
  declutter: true,
  style: (feature) => {
    const tone = feature.get('tone') as MapArea['tone']
    const colour = tone && toneColours[tone]
    const faint = feature.get('faint') as MapArea['faint']
    return new Style({
      fill: new Fill({ color: colour ? `${colour}${faint ? '14' : '40'}` : 'rgba(217,115,13,.06)' }),
      stroke: new Stroke({ color: colour ?? toneColours.orange, width: 1.5, lineDash: colour && !faint ? undefined : [6, 4] }),
      text: new Text({ text: String(feature.get('name')), overflow: true, font, fill: new Fill({ color: colour ? '#1c2421' : '#9a4f06' }), stroke: halo }),
    })
  },
  zIndex: 3,
})

// Groups a flat list of outer rings and holes into polygons: a ring is a hole of the smallest outer ring that contains it.
function polygonsOf(rings: Coordinate[][]): Coordinate[][][] {
  const largerRings: { shape: Polygon, own?: Coordinate[][] }[] = []
  const shapes = rings.map(ring => ({ ring, shape: new Polygon([ring]) })).map(one => ({ ...one, size: Math.abs(one.shape.getArea()) }))
  for (const { ring, shape } of shapes.sort((a, b) => b.size - a.size)) {
    // A corner may touch the other ring; the middle of a side does not.
    const middle = [0, 1].map(axis => (ring[0]![axis]! + (ring[1] ?? ring[0]!)[axis]!) / 2)
    const enclosing = largerRings.find(one => containsExtent(one.shape.getExtent(), shape.getExtent()) && one.shape.intersectsCoordinate(middle))
    enclosing?.own?.push(ring)
    largerRings.unshift({ shape, own: enclosing?.own ? undefined : [ring] })
  }
  return largerRings.reverse().flatMap(one => (one.own ? [one.own] : []))
}

export function namedAreaFeature(area: MapArea): Feature {
  const geometry = new MultiPolygon(polygonsOf(area.rings.map(ring => ring.map(place => fromLonLat([...place])))))
  const feature = new Feature({ geometry, name: area.name, tone: area.tone, faint: area.faint })
  feature.setId(area.id)
  return feature
}

/** Rivers over the ground; a `strong` line is the one being queried. */
export const lineLayer = () => new VectorLayer({
  source: new VectorSource(),
  declutter: true,
  style: feature => (feature.get('strong')
    ? new Style({ stroke: new Stroke({ color: feature.get('colour') as string | undefined ?? toneColours.blue, width: 5 }), zIndex: 2 })
    : new Style({
        stroke: new Stroke({ color: '#7fa9d6', width: 1.5 }),
        text: new Text({ text: String(feature.get('name')), font, placement: 'line', fill: new Fill({ color: toneColours.blue }), stroke: halo }),
      })),
  zIndex: 4,
})

export const lineFeature = (line: MapLine) =>
  new Feature({ geometry: new LineString(line.corners.map(place => fromLonLat([...place]))), name: line.name, strong: line.strong, colour: line.colour })

export const areaFeature = (border: readonly Place[]) => new Feature(new Polygon([border.map(place => fromLonLat([...place]))]))

/** The resolution, in metres per pixel, below which points show their names. */
export const namesWithin = 40

/** Many thousand points as one picture, until the map is near enough for their names. */
export const crowdLayer = (crowd: () => Crowd) => new ImageLayer({
  className: 'crowd',
  visible: false,
  minResolution: namesWithin,
  zIndex: 9,
  source: new ImageCanvas({
    ratio: 1.25,
    canvasFunction(extent, _resolution, pixelRatio, [width, height]) {
      const canvas = Object.assign(document.createElement('canvas'), { width, height })
      const picture = new ImageData(canvas.width, canvas.height)
      paint(crowd(), picture, extent, pixelRatio)
      canvas.getContext('2d')!.putImageData(picture, 0, 0)
      return canvas
    },
  }),
})

export function pointLayer(selected: () => string | undefined) {
  return new VectorLayer({
    source: new VectorSource(),
    style: (feature, resolution) => pointStyle(feature, selected(), resolution),
    zIndex: 10,
  })
}

export function pointFeature(point: MapPoint): Feature {
  const feature = new Feature({ geometry: new Point(fromLonLat([point.lon, point.lat])), point })
  feature.setId(point.id)
  return feature
}

// Cached dot styles by tone: among many thousand points, all those without a name share a style.
const dotStyles = new Map<string, Style>()

function pointStyle(feature: FeatureLike, selected: string | undefined, resolution: number): Style {
  const point = feature.get('point') as MapPoint
  const isSelected = point.id === selected
  if (point.shape) return shapeStyle(point, isSelected)
  if (point.sign) return signStyle(point, isSelected)
  if (point.badge) return badgeStyle(point.badge, isSelected)
  const showsName = isSelected || resolution < namesWithin
  const tone = point.tone ?? 'accent'
  if (showsName) return dotStyle(point, isSelected, true)
  const cachedStyle = dotStyles.get(tone) ?? dotStyle(point, false, false)
  dotStyles.set(tone, cachedStyle)
  return cachedStyle
}

function shapeStyle({ shape, figure, label, tone = 'accent', shift = [0, 0] }: MapPoint, isSelected: boolean): Style {
  const [colour, white] = [toneColours[tone], new Fill({ color: '#ffffff' })]
  const place = { offsetX: shift[0], offsetY: -shift[1] }
  if (shape === 'caption') {
    const frame = tone === 'plain' ? { stroke: halo } : { backgroundFill: white, backgroundStroke: new Stroke({ color: colour }), padding: [4, 8, 2, 8] }
    return new Style({ zIndex: 3, text: new Text({ text: label, font: `bold ${font}`, fill: new Fill({ color: colour }), ...place, ...frame }) })
  }
  const fill = shape === 'hollow' ? white : new Fill({ color: colour })
  const stroke = new Stroke({ color: isSelected ? '#1c2421' : shape === 'hollow' ? colour : '#ffffff', width: isSelected || shape === 'hollow' ? 2.5 : 1 })
  const name = isSelected ? new Text({ text: label, font, offsetY: -18, fill: new Fill({ color: '#1c2421' }), stroke: halo }) : undefined
  return new Style({
    zIndex: isSelected ? 6 : figure ? 5 : 2,
    image: shape === 'diamond' ? new RegularShape({ points: 4, radius: figure ? 14 : 8, fill, stroke }) : new Circle({ radius: 5.5, fill, stroke }),
    text: figure ? new Text({ text: figure, font: `bold ${font}`, fill: white }) : name,
  })
}

const badgeStyle = ({ text, background, color, level = 0 }: NonNullable<MapPoint['badge']>, isSelected: boolean) => new Style({
  zIndex: isSelected ? 5 : 4 + level / 10,
  image: new Circle({ radius: isSelected ? 18 : 15, fill: new Fill({ color: background }),
    stroke: new Stroke({ color: '#1c2421', width: isSelected ? 2.5 : 0.6 }) }),
  text: new Text({ text, font: `bold ${font}`, fill: new Fill({ color }) }),
})

const signStyles = new Map<string, Style>()

function signStyle(point: MapPoint, isSelected: boolean): Style {
  const tone = point.tone ?? 'plain'
  const [right, up] = point.shift ?? [0, 0]
  const key = `${point.sign}${tone}${isSelected}${right},${up}`
  const cachedStyle = signStyles.get(key)
  if (cachedStyle) return cachedStyle
  const style = new Style({
    zIndex: isSelected ? 5 : 4,
    image: new RegularShape({
      points: 4, radius: isSelected ? 15 : 12, angle: Math.PI / 4, displacement: [right, up], fill: new Fill({ color: toneColours[tone] }),
      stroke: new Stroke({ color: isSelected ? '#1c2421' : '#ffffff', width: isSelected ? 2.5 : 1.5 }),
    }),
    text: new Text({ text: point.sign, font, offsetX: right, offsetY: -up, fill: new Fill({ color: '#ffffff' }) }),
  })
  signStyles.set(key, style)
  return style
}

function dotStyle(point: MapPoint, isSelected: boolean, showsName: boolean): Style {
  const labelText = isSelected && point.word ? `${point.label}（${point.word}）` : point.label
  return new Style({
    zIndex: isSelected ? 4 : point.tone === 'bad' ? 3 : troubled.includes(point.tone ?? 'accent') ? 2 : 1,
    image: new Circle({
      radius: isSelected ? 9 : point.tone === 'bad' ? 7 : 5,
      fill: new Fill({ color: toneColours[point.tone ?? 'accent'] }),
      stroke: new Stroke({ color: isSelected ? '#1c2421' : '#ffffff', width: isSelected ? 2.5 : 1.5 }),
    }),
    // Names only when there is room for them.
    text: showsName
      ? new Text({ text: labelText, font, offsetY: -16, fill: new Fill({ color: '#1c2421' }), stroke: halo, overflow: true })
      : undefined,
  })
}
