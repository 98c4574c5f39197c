<script setup lang="ts">
import 'ol/ol.css'
import { useResizeObserver } from '@vueuse/core'
import { containsCoordinate, createEmpty, extend, isEmpty } from 'ol/extent'
import type Feature from 'ol/Feature'
import type Polygon from 'ol/geom/Polygon'
import Draw from 'ol/interaction/Draw'
import OlMap from 'ol/Map'
import type MapBrowserEvent from 'ol/MapBrowserEvent'
import { fromLonLat, getPointResolution, getTransform, toLonLat, transformExtent } from 'ol/proj'
import View from 'ol/View'
import { onBeforeUnmount, onMounted, ref, shallowRef, watch } from 'vue'
import { asProblem } from '@/api/problem'
import { baseLayers, type BaseMap } from './map/base'
import { pointAt, type Crowd } from './map/crowd'
import {
  areaFeature, borderLayer, crowdLayer, lineFeature, lineLayer, namedAreaFeature, namedAreaLayer, namesWithin, pointFeature, pointLayer, reachLayer,
  readBorders,
} from './map/layers'
import type { MapArea, MapLine, MapPoint } from './map/points'
import type { Place } from './map/reach'
import { boxOf, groundOf } from './map/regions'
import { thin, type Metres } from './map/thin'

/** A map of the region's borders and points, which shares its selection with the list beside it. Without borders, the view fits what is drawn. Tiles come
 * through the server. */
const props = withDefaults(defineProps<{
  /** Code of the division whose borders are drawn. */
  region: string
  points?: readonly MapPoint[]
  /** Markers at or beside the points, drawn above them; they can change without the points being redrawn. */
  marks?: readonly MapPoint[]
  /** Named areas over the ground. */
  areas?: readonly MapArea[]
  /** Rivers over the ground. */
  lines?: readonly MapLine[]
  /** Who made what is drawn besides the base map. */
  credits?: string
  /** Clicks pick a position (a point's own, if a point was hit) and select nothing. */
  picking?: boolean
  /** Clicks are corners of an area; a double click ends it. */
  drawing?: boolean
  /** The outlines of the area being queried. */
  reach?: readonly Place[][]
  /** Tiles below everything; without them the borders of the divisions are the ground. */
  base?: BaseMap
  /** Changes when the borders have to be loaded again. */
  edition?: string
  /** The window fits what is drawn, also where the region has its borders. */
  fitDrawn?: boolean
  label?: string
}>(), {
  points: () => [], marks: () => [], areas: () => [], lines: () => [], credits: '', reach: () => [], picking: false, drawing: false, base: undefined,
  edition: '', fitDrawn: false, label: '地图',
})
const selected = defineModel<string>('selected')
/** The view that the user moved to: longitude, latitude and zoom; empty while the map shows the whole region. */
const look = defineModel<string>('look', { default: '' })
const emit = defineEmits<{
  pick: [lon: number, lat: number]
  ground: [lon: number, lat: number]
  drawn: [corners: Place[]]
  /** The region has neither borders nor sources to orient the user. */
  blank: []
  /** The visible extent while points show their names: west, south, east, north in degrees. Undefined when zoomed out. */
  near: [box: number[] | undefined]
}>()

const box = ref<HTMLElement>()
const fault = ref('')
const baseFault = ref('')
// Among many thousand points there is no free place to look for.
const obstacles = () => (props.points.length > 2_000 ? [] : props.points.map(point => fromLonLat([point.lon, point.lat])))
const ground = borderLayer(() => props.base !== undefined, obstacles)
const reachShapes = reachLayer()
const namedAreas = namedAreaLayer()
const rivers = lineLayer()
let crowd: Crowd = { places: [], tones: [] }
const crowdImage = crowdLayer(() => crowd)
const dots = pointLayer(() => selected.value)
const markLayer = pointLayer(() => selected.value)
markLayer.setZIndex(11)
const clickable = (layer: unknown) => layer === dots || layer === markLayer
const view = new View({ center: fromLonLat([104, 36]), zoom: 4, minZoom: 4, maxZoom: 18 })
let map: OlMap | undefined
// Until the user moves the map, it shows the whole area, and fits it again when the window is resized.
let userMoved = false

// Our own scale: the library's is written as markup, which the content policy refuses.
const scale = shallowRef({ words: '', width: 0 })
function rescale() {
  const perPixel = getPointResolution('EPSG:3857', view.getResolution() ?? 1, view.getCenter() ?? [0, 0])
  const power = 10 ** Math.floor(Math.log10(perPixel * 100))
  const metres = power * ([5, 2, 1].find(step => step * power <= perPixel * 100) ?? 1)
  scale.value = { words: metres >= 1000 ? `${metres / 1000} 公里` : `${metres} 米`, width: Math.round(metres / perPixel) }
}

let hasBorders = false
const isBlank = ref(false)

// While picking, marks are left out of the extent, so that the map does not move under the user's finger.
function drawnExtent() {
  const places = [...props.points, ...props.picking ? [] : props.marks].map((point): Place => [point.lon, point.lat])
  const extent = places.length ? transformExtent(boxOf(places), 'EPSG:4326', 'EPSG:3857') : createEmpty()
  return [namedAreas, rivers, reachShapes].reduce((all, layer) => extend(all, layer.getSource()!.getExtent() ?? createEmpty()), extent)
}

function fitAll() {
  userMoved = false
  look.value = ''
  const drawn = hasBorders ? createEmpty() : drawnExtent()
  const extent = isEmpty(drawn) ? ground.getSource()!.getExtent() : drawn
  isBlank.value = bordersLoaded && !fault.value && (!extent || isEmpty(extent))
  const room = hasBorders ? 24 : 48
  const maxZoom = hasBorders ? 18 : props.fitDrawn ? 16 : 13
  if (extent && !isEmpty(extent)) view.fit(extent, { padding: [room, room, room, room], size: map?.getSize(), maxZoom })
}

// Moves the map to the position given in the URL, unless it is there already.
function restoreView() {
  const [lon, lat, zoom] = look.value.split(',').map(Number)
  if (look.value === viewText() || !Number.isFinite(lon! + lat! + zoom!)) return
  userMoved = true
  view.setCenter(fromLonLat([lon!, lat!]))
  view.setZoom(zoom!)
}
function viewText() {
  const [lon, lat] = toLonLat(view.getCenter() ?? [0, 0])
  return `${lon!.toFixed(4)},${lat!.toFixed(4)},${(view.getZoom() ?? 8).toFixed(1)}`
}

function fillLayer(layer: typeof dots, features: Feature[]) {
  const source = layer.getSource()!
  source.clear()
  source.addFeatures(features)
}
const drawReach = () => fillLayer(reachShapes, props.reach.map(areaFeature))
const drawAreas = () => fillLayer(namedAreas, props.areas.map(namedAreaFeature))
const drawRivers = () => fillLayer(rivers, props.lines.map(lineFeature))
const drawMarks = () => fillLayer(markLayer, props.marks.map(pointFeature))

let tiles: ReturnType<typeof baseLayers> = []
function drawBaseMap() {
  baseFault.value = ''
  for (const layer of tiles) map?.removeLayer(layer)
  const { base } = props
  tiles = base ? baseLayers(base, reason => { if (base.number === props.base?.number) baseFault.value = `部分底图加载失败，数据不受影响。${reason}` }) : []
  for (const layer of tiles) map?.addLayer(layer)
  ground.changed()
}

const drawTool = new Draw({ type: 'Polygon' })
drawTool.setActive(false)
// The double click that ends an area does not zoom too.
let drawnAt = 0
drawTool.on('drawend', event => {
  drawnAt = Date.now()
  const corners = (event.feature.getGeometry() as Polygon).getCoordinates()[0]!.slice(0, -1)
  emit('drawn', corners.map(corner => toLonLat(corner) as Place))
})

const zoomBy = (step: number) => { userMoved = true; view.animate({ zoom: (view.getZoom() ?? 8) + step, duration: 150 }) }

// The borders determine the view; a crowd painted before they are loaded would be painted twice.
let bordersLoaded = false
const showCrowd = () => crowdImage.setVisible(bordersLoaded && crowd.places.length > 0)

async function loadBorders() {
  try {
    const borders = await groundOf(props.region)
    const source = ground.getSource()!
    source.clear()
    source.addFeatures(readBorders(borders))
    hasBorders = borders.bordered && !props.fitDrawn
    fault.value = ''
    if (borders.features.length === 0) emit('blank')
  }
  catch (thrown) {
    const problem = asProblem(thrown)
    fault.value = `边界未能加载：${problem.title}`
  }
  bordersLoaded = true
  if (!userMoved) fitAll()
  showCrowd()
}

// Up to this number, each point is a feature. More points are one image when zoomed out; zoomed in, only those that can be shown apart are features.
const mostFeatures = 5_000
const isAfar = () => (view.getResolution() ?? 1) >= namesWithin
function drawPoints() {
  const many = props.points.length > mostFeatures ? props.points : []
  const toMetres = getTransform('EPSG:4326', 'EPSG:3857')!
  crowd = { places: many.map(point => toMetres([point.lon, point.lat]) as unknown as Metres), tones: many.map(point => point.tone ?? 'accent') }
  showCrowd()
  crowdImage.getSource()!.changed()
  if (many.length === 0) fillLayer(dots, props.points.map(pointFeature))
  else drawVisiblePoints()
  ground.changed()
}
function drawVisiblePoints() {
  if (crowd.places.length === 0 || !map?.getSize()) return
  const thinned = isAfar() ? [] : thin(crowd.places, view.calculateExtent(map.getSize()), view.getResolution() ?? 1).map(number => props.points[number]!)
  const chosen = selected.value ? props.points.find(point => point.id === selected.value) : undefined
  fillLayer(dots, [...thinned.filter(point => point !== chosen), ...chosen ? [chosen] : []].map(pointFeature))
}
function findPointAt({ pixel, coordinate }: MapBrowserEvent): MapPoint | undefined {
  const drawn = map!.forEachFeatureAtPixel(pixel, feature => feature.get('point') as MapPoint, { layerFilter: clickable, hitTolerance: 6 })
  if (drawn || !isAfar()) return drawn
  const number = pointAt(crowd, coordinate, view.getResolution() ?? 1)
  return number === undefined ? undefined : props.points[number]
}

// The borders are requested before the page is laid out, which takes as long as the response.
void loadBorders()
onMounted(() => {
  map = new OlMap({ target: box.value!, layers: [ground, namedAreas, rivers, reachShapes, crowdImage, dots, markLayer], view, controls: [] })
  map.addInteraction(drawTool)
  map.on('singleclick', event => {
    if (props.drawing) return
    const hit = findPointAt(event)
    if (props.picking) emit('pick', ...(hit ? [hit.lon, hit.lat] : toLonLat(event.coordinate)) as Place)
    else if (hit) selected.value = hit.id
    else emit('ground', ...toLonLat(event.coordinate) as Place)
  })
  map.on('pointermove', event => {
    if (box.value) box.value.style.cursor = props.picking || props.drawing ? 'crosshair' : findPointAt(event) ? 'pointer' : ''
  })
  map.on('moveend', () => {
    rescale()
    drawVisiblePoints()
    emit('near', isAfar() ? undefined : transformExtent(view.calculateExtent(map!.getSize()), 'EPSG:3857', 'EPSG:4326'))
    if (userMoved) look.value = viewText()
  })
  map.on('dblclick', event => { if (Date.now() - drawnAt < 500) event.stopPropagation(); else userMoved = true })
  map.on('pointerdrag', () => { userMoved = true })
  box.value!.addEventListener('wheel', () => { userMoved = true }, { passive: true })
  restoreView()
  drawPoints()
  drawReach()
  drawAreas()
  drawMarks()
  drawRivers()
  drawBaseMap()
})
useResizeObserver(box, () => { map?.updateSize(); if (!userMoved) fitAll() })
onBeforeUnmount(() => {
  map?.setTarget(undefined)
})

watch(() => props.region, () => { userMoved = false; void loadBorders() })
watch(() => props.edition, loadBorders)
watch(() => props.reach, drawReach)
watch(() => props.areas, drawAreas)
watch(() => props.marks, drawMarks)
watch(() => props.lines, drawRivers)
watch(() => props.base, drawBaseMap)
watch(() => props.drawing, on => drawTool.setActive(on), { immediate: true })
watch(look, restoreView)
watch(() => props.points, drawPoints)
// A change of `reach` does not refit the map: it follows the clicks of a user who is looking at a place.
watch(() => [props.points, props.areas, props.lines], () => { if (!hasBorders && !userMoved && bordersLoaded) fitAll() }, { flush: 'post' })
// The position of a telephone may lie outside the window.
watch(() => props.marks, ([mark]) => {
  const at = mark && fromLonLat([mark.lon, mark.lat])
  if (at && props.picking && map && !containsCoordinate(view.calculateExtent(map.getSize()), at)) { userMoved = true; view.setCenter(at) }
})
watch(selected, id => {
  drawVisiblePoints()
  dots.changed()
  markLayer.changed()
  const point = [...props.points, ...props.marks].find(one => one.id === id)
  if (point && map) {
    const at = fromLonLat([point.lon, point.lat])
    const viewExtent = view.calculateExtent(map.getSize())
    if (at[0]! < viewExtent[0]! || at[0]! > viewExtent[2]! || at[1]! < viewExtent[1]!
      || at[1]! > viewExtent[3]!) { userMoved = true; view.animate({ center: at, duration: 250 }) }
  }
})
</script>

<template>
  <div class="region-map">
    <div ref="box" class="ground" tabindex="0" role="application" :aria-label="`${label}；方向键移动，加减号缩放`" />
    <div class="tools no-print">
      <button type="button" aria-label="放大" @click="zoomBy(1)">＋</button>
      <button type="button" aria-label="缩小" @click="zoomBy(-1)">－</button>
      <button type="button" aria-label="全图" title="全图" @click="fitAll">全</button>
    </div>
    <span class="scale" :style="{ width: `${scale.width}px` }">{{ scale.words }}</span>
    <p v-if="fault" class="fault" role="alert">{{ fault }}</p>
    <p v-else-if="isBlank && !base" class="empty hint">暂无边界数据和带坐标的点位。</p>
    <p v-if="base || credits" class="made">
      <span v-if="baseFault" class="base-fault" role="status">{{ baseFault }}</span>{{ [base?.attribution, credits].filter(Boolean).join('；') }}
    </p>
    <slot />
  </div>
</template>

<style scoped>
.region-map { position: relative; min-height: 320px; background: #e7eeec; border: 1px solid var(--line); border-radius: var(--radius); overflow: hidden; }
.ground { position: absolute; top: 0; right: 0; bottom: 0; left: 0; }
.tools {
  position: absolute; top: 10px; right: 10px; display: flex; flex-direction: column; box-shadow: var(--float);
  border-radius: var(--radius); overflow: hidden;
}
.tools button { width: 32px; height: 32px; border: 0; border-bottom: 1px solid var(--line); background: var(--surface); cursor: pointer; color: var(--ink-2); }
.tools button:hover { background: var(--page); }
.scale {
  position: absolute; left: 12px; bottom: 10px; border: 1px solid var(--ink-2); border-top: 0;
  font-size: 12px; line-height: 15px; color: var(--ink-2); text-align: center; white-space: nowrap;
}
.base-fault { display: block; max-width: 440px; color: var(--overdue-text); }
.made {
  position: absolute; right: 6px; bottom: 4px; margin: 0; padding: 0 5px; background: rgb(255 255 255 / 75%); color: var(--ink-2); font-size: 11px;
}
.empty { position: absolute; top: 50%; width: 100%; text-align: center; pointer-events: none; }
.fault { position: absolute; top: 10px; left: 10px; padding: 6px 10px; background: #fbeeec; color: var(--overdue-text); border-radius: var(--radius); }
</style>
