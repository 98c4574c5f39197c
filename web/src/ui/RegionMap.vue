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

/**
 * Borders and points of the region; what is selected here and in the list beside it is the same. Where borders lack, the map fits what is drawn on it.
 * Tiles come through the server.
 */
const props = withDefaults(defineProps<{
  /** Code of the division whose borders are drawn. */
  region: string
  points?: readonly MapPoint[]
  /** What lies at the points or beside them, drawn above; changes without drawing the points again. */
  marks?: readonly MapPoint[]
  /** Named areas over the ground. */
  areas?: readonly MapArea[]
  /** Rivers over the ground. */
  lines?: readonly MapLine[]
  /** Who made what is drawn besides the base map. */
  credits?: string
  /** Clicks pick a place, that of a point where one was hit, and select nothing. */
  picking?: boolean
  /** Clicks are corners of an area; a double click ends it. */
  drawing?: boolean
  /** Borders of what is asked about. */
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
/** Where somebody moved the map to: longitude, latitude and zoom; empty while it shows the whole region. */
const look = defineModel<string>('look', { default: '' })
const emit = defineEmits<{
  pick: [lon: number, lat: number]
  ground: [lon: number, lat: number]
  drawn: [corners: Place[]]
  /** The region has neither borders nor sources by which one could find one's way. */
  blank: []
  /** What the window shows while points bear their names: west, south, east, north in degrees. Undefined from afar. */
  near: [box: number[] | undefined]
}>()

const box = ref<HTMLElement>()
const fault = ref('')
const baseFault = ref('')
// Among many thousand points there is no free place to look for.
const inTheWay = () => (props.points.length > 2_000 ? [] : props.points.map(point => fromLonLat([point.lon, point.lat])))
const ground = borderLayer(() => props.base !== undefined, inTheWay)
const asked = reachLayer()
const named = namedAreaLayer()
const rivers = lineLayer()
let crowd: Crowd = { places: [], tones: [] }
const mass = crowdLayer(() => crowd)
const dots = pointLayer(() => selected.value)
const signs = pointLayer(() => selected.value)
signs.setZIndex(11)
const clickable = (layer: unknown) => layer === dots || layer === signs
const view = new View({ center: fromLonLat([104, 36]), zoom: 4, minZoom: 4, maxZoom: 18 })
let map: OlMap | undefined
// Shows the whole area until somebody moves the map; a window of another size then shows the whole again.
let moved = false

// Our own scale: the library's is written as markup, which the content policy refuses.
const scale = shallowRef({ words: '', width: 0 })
function rescale() {
  const perPixel = getPointResolution('EPSG:3857', view.getResolution() ?? 1, view.getCenter() ?? [0, 0])
  const power = 10 ** Math.floor(Math.log10(perPixel * 100))
  const metres = power * ([5, 2, 1].find(step => step * power <= perPixel * 100) ?? 1)
  scale.value = { words: metres >= 1000 ? `${metres / 1000} 公里` : `${metres} 米`, width: Math.round(metres / perPixel) }
}

let bordered = false
const empty = ref(false)

// A mark that somebody picks does not move the map under his finger.
function drawnExtent() {
  const places = [...props.points, ...props.picking ? [] : props.marks].map((point): Place => [point.lon, point.lat])
  const extent = places.length ? transformExtent(boxOf(places), 'EPSG:4326', 'EPSG:3857') : createEmpty()
  return [named, rivers, asked].reduce((all, layer) => extend(all, layer.getSource()!.getExtent() ?? createEmpty()), extent)
}

function whole() {
  moved = false
  look.value = ''
  const drawn = bordered ? createEmpty() : drawnExtent()
  const extent = isEmpty(drawn) ? ground.getSource()!.getExtent() : drawn
  empty.value = stands && !fault.value && (!extent || isEmpty(extent))
  const room = bordered ? 24 : 48
  const maxZoom = bordered ? 18 : props.fitDrawn ? 16 : 13
  if (extent && !isEmpty(extent)) view.fit(extent, { padding: [room, room, room, room], size: map?.getSize(), maxZoom })
}

// The map stands where the address says, unless it does already.
function stand() {
  const [lon, lat, zoom] = look.value.split(',').map(Number)
  if (look.value === written() || !Number.isFinite(lon! + lat! + zoom!)) return
  moved = true
  view.setCenter(fromLonLat([lon!, lat!]))
  view.setZoom(zoom!)
}
function written() {
  const [lon, lat] = toLonLat(view.getCenter() ?? [0, 0])
  return `${lon!.toFixed(4)},${lat!.toFixed(4)},${(view.getZoom() ?? 8).toFixed(1)}`
}

function fill(layer: typeof dots, features: Feature[]) {
  const source = layer.getSource()!
  source.clear()
  source.addFeatures(features)
}
const ask = () => fill(asked, props.reach.map(areaFeature))
const outline = () => fill(named, props.areas.map(namedAreaFeature))
const flow = () => fill(rivers, props.lines.map(lineFeature))
const stick = () => fill(signs, props.marks.map(pointFeature))

let tiles: ReturnType<typeof baseLayers> = []
function underlay() {
  baseFault.value = ''
  for (const layer of tiles) map?.removeLayer(layer)
  const { base } = props
  tiles = base ? baseLayers(base, reason => { if (base.number === props.base?.number) baseFault.value = `底图部分没有取到，数据不受影响。${reason}` }) : []
  for (const layer of tiles) map?.addLayer(layer)
  ground.changed()
}

const pen = new Draw({ type: 'Polygon' })
pen.setActive(false)
// The double click that ends an area does not zoom too.
let drawnAt = 0
pen.on('drawend', event => {
  drawnAt = Date.now()
  const corners = (event.feature.getGeometry() as Polygon).getCoordinates()[0]!.slice(0, -1)
  emit('drawn', corners.map(corner => toLonLat(corner) as Place))
})

const zoomBy = (step: number) => { moved = true; view.animate({ zoom: (view.getZoom() ?? 8) + step, duration: 150 }) }

// The borders say where the map stands; a crowd painted before them would be painted twice.
let stands = false
const showMass = () => mass.setVisible(stands && crowd.places.length > 0)

async function lay() {
  try {
    const borders = await groundOf(props.region)
    const source = ground.getSource()!
    source.clear()
    source.addFeatures(readBorders(borders))
    bordered = borders.bordered && !props.fitDrawn
    fault.value = ''
    if (borders.features.length === 0) emit('blank')
  }
  catch (thrown) {
    const problem = asProblem(thrown)
    fault.value = `边界未能加载：${problem.title}`
  }
  stands = true
  if (!moved) whole()
  showMass()
}

// Up to here each point is a feature. More are one picture from afar; from near, features are those that the window can show apart.
const everyOne = 5_000
const isAfar = () => (view.getResolution() ?? 1) >= namesWithin
function place() {
  const many = props.points.length > everyOne ? props.points : []
  const toMetres = getTransform('EPSG:4326', 'EPSG:3857')!
  crowd = { places: many.map(point => toMetres([point.lon, point.lat]) as unknown as Metres), tones: many.map(point => point.tone ?? 'accent') }
  showMass()
  mass.getSource()!.changed()
  if (many.length === 0) fill(dots, props.points.map(pointFeature))
  else choose()
  ground.changed()
}
function choose() {
  if (crowd.places.length === 0 || !map?.getSize()) return
  const worth = isAfar() ? [] : thin(crowd.places, view.calculateExtent(map.getSize()), view.getResolution() ?? 1).map(number => props.points[number]!)
  const chosen = selected.value ? props.points.find(point => point.id === selected.value) : undefined
  fill(dots, [...worth.filter(point => point !== chosen), ...chosen ? [chosen] : []].map(pointFeature))
}
function under({ pixel, coordinate }: MapBrowserEvent): MapPoint | undefined {
  const drawn = map!.forEachFeatureAtPixel(pixel, feature => feature.get('point') as MapPoint, { layerFilter: clickable, hitTolerance: 6 })
  if (drawn || !isAfar()) return drawn
  const number = pointAt(crowd, coordinate, view.getResolution() ?? 1)
  return number === undefined ? undefined : props.points[number]
}

// Asked for before the page is laid out, which takes as long as the answer.
void lay()
onMounted(() => {
  map = new OlMap({ target: box.value!, layers: [ground, named, rivers, asked, mass, dots, signs], view, controls: [] })
  map.addInteraction(pen)
  map.on('singleclick', event => {
    if (props.drawing) return
    const hit = under(event)
    if (props.picking) emit('pick', ...(hit ? [hit.lon, hit.lat] : toLonLat(event.coordinate)) as Place)
    else if (hit) selected.value = hit.id
    else emit('ground', ...toLonLat(event.coordinate) as Place)
  })
  map.on('pointermove', event => {
    if (box.value) box.value.style.cursor = props.picking || props.drawing ? 'crosshair' : under(event) ? 'pointer' : ''
  })
  map.on('moveend', () => {
    rescale()
    choose()
    emit('near', isAfar() ? undefined : transformExtent(view.calculateExtent(map!.getSize()), 'EPSG:3857', 'EPSG:4326'))
    if (moved) look.value = written()
  })
  map.on('dblclick', event => { if (Date.now() - drawnAt < 500) event.stopPropagation(); else moved = true })
  map.on('pointerdrag', () => { moved = true })
  box.value!.addEventListener('wheel', () => { moved = true }, { passive: true })
  stand()
  place()
  ask()
  outline()
  stick()
  flow()
  underlay()
})
useResizeObserver(box, () => { map?.updateSize(); if (!moved) whole() })
onBeforeUnmount(() => {
  map?.setTarget(undefined)
})

watch(() => props.region, () => { moved = false; void lay() })
watch(() => props.edition, lay)
watch(() => props.reach, ask)
watch(() => props.areas, outline)
watch(() => props.marks, stick)
watch(() => props.lines, flow)
watch(() => props.base, underlay)
watch(() => props.drawing, on => pen.setActive(on), { immediate: true })
watch(look, stand)
watch(() => props.points, place)
// Reach is left out: it follows the clicks of somebody who is looking at a place.
watch(() => [props.points, props.areas, props.lines], () => { if (!bordered && !moved && stands) whole() }, { flush: 'post' })
// The position of a telephone may lie outside the window.
watch(() => props.marks, ([mark]) => {
  const at = mark && fromLonLat([mark.lon, mark.lat])
  if (at && props.picking && map && !containsCoordinate(view.calculateExtent(map.getSize()), at)) { moved = true; view.setCenter(at) }
})
watch(selected, id => {
  choose()
  dots.changed()
  signs.changed()
  const point = [...props.points, ...props.marks].find(one => one.id === id)
  if (point && map) {
    const at = fromLonLat([point.lon, point.lat])
    const seen = view.calculateExtent(map.getSize())
    if (at[0]! < seen[0]! || at[0]! > seen[2]! || at[1]! < seen[1]! || at[1]! > seen[3]!) { moved = true; view.animate({ center: at, duration: 250 }) }
  }
})
</script>

<template>
  <div class="region-map">
    <div ref="box" class="ground" tabindex="0" role="application" :aria-label="`${label}；方向键移动，加减号缩放`" />
    <div class="tools no-print">
      <button type="button" aria-label="放大" @click="zoomBy(1)">＋</button>
      <button type="button" aria-label="缩小" @click="zoomBy(-1)">－</button>
      <button type="button" aria-label="全图" title="全图" @click="whole">全</button>
    </div>
    <span class="scale" :style="{ width: `${scale.width}px` }">{{ scale.words }}</span>
    <p v-if="fault" class="fault" role="alert">{{ fault }}</p>
    <p v-else-if="empty && !base" class="empty hint">尚未载入边界，也没有带坐标的点位。</p>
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
