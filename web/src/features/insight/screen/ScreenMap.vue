<script setup lang="ts">
import { computed, inject } from 'vue'
import type { Schemas } from '@/api/served'
import { paint, shortClass } from '@/features/ambient/quality/quality'
import { freePlace } from '@/ui/map/freePlace'
import type { Place } from '@/ui/map/reach'
import { boxOf, type Region } from '@/ui/map/regions'
import { ageText, apart, clockText, isOld, liesIn, viewKey, type Numbered, type Outlets, type Quality } from './screen'

/** Draws the map as plain SVG, with one path for all dots of a colour. Thousands of outlets thus need only a few elements, and nothing has to be disposed
 * of. */
const props = defineProps<{
  regions: readonly Region[]
  /** The county that fills the map; empty to show all counties. */
  county: string
  outlets?: Outlets
  quality?: Quality
  /** All matters. Those that are also in `shown` are drawn with their number. */
  matters: readonly Numbered[]
  shown: readonly Numbered[]
  drilled?: Numbered
  crews: readonly Schemas['CountMattersParty'][]
  width: number
  height: number
}>()
const emit = defineEmits<{ county: [code: string], drill: [id: string] }>()

const { now } = inject(viewKey)!

const MARGIN = 8
const dots = computed(() => props.outlets?.dots ?? [])

const project = computed(() => {
  const chosen = props.regions.filter(one => one.code === props.county)
  const shown = chosen.length ? chosen : props.regions
  const borders = shown.flatMap(one => one.rings.flat())
  // If a border is missing, the extent of the area is taken from the sites that are drawn.
  const sites = shown.length && shown.every(one => one.rings.length)
    ? []
    : [...dots.value, ...props.quality?.sections ?? [], ...[...props.matters, ...props.crews].flatMap(one => one.site ?? [])]
  const [west, south, east, north] = boxOf([
    ...borders, ...shown.flatMap(one => (one.middle ? [one.middle] : [])), ...sites.map((site): Place => [site.longitude, site.latitude]),
  ])
  const margin = borders.length ? MARGIN : 80
  const lonScale = Math.cos((south + north) / 2 * Math.PI / 180)
  const scale = Math.min((props.width - 2 * margin) / Math.max(0.05, (east - west) * lonScale), (props.height - 2 * margin) / Math.max(0.05, north - south))
  return (lon: number, lat: number) => ({
    x: Math.round(props.width / 2 + (lon - (west + east) / 2) * lonScale * scale), y: Math.round(props.height / 2 - (lat - (south + north) / 2) * scale),
  })
})
const pointOf = (site: { longitude: number, latitude: number }) => project.value(site.longitude, site.latitude)
const pathOf = (places: readonly { x: number, y: number }[]) => places.map(({ x, y }) => `M${x} ${y}h0`).join('')

const regionPaths = computed(() => props.regions.map(one => ({
  ...one, path: one.rings.map(ring => `M${ring.map(place => Object.values(project.value(...place)).join(' ')).join('L')}Z`).join(''),
})))
const layers = computed(() => (['stopped', 'noLimit', 'normal', 'marked', 'missing', 'unjudged', 'near', 'over'] as const)
  .map(state => ({ state, path: pathOf(dots.value.filter(dot => dot.state === state).map(pointOf)) })))
const minorMatters = computed(() =>
  props.matters.flatMap(matter => (matter.site && !props.shown.includes(matter) ? [{ matter, ...pointOf(matter.site) }] : [])))
const signs = computed(() => apart<{ x: number, y: number, matter?: Numbered, crew?: Schemas['CountMattersParty'] }>([
  ...props.shown.flatMap(matter => (matter.site ? [{ matter, ...pointOf(matter.site) }] : [])),
  ...props.crews.flatMap(crew => (crew.site ? [{ crew, ...pointOf(crew.site) }] : [])),
], 54))

const sections = computed(() => (props.quality?.sections ?? []).flatMap(one => (one.grade ? [{ ...one, grade: one.grade, ...pointOf(one) }] : [])))

const nameLabels = computed(() => {
  // A sign counts as nine dots, so a name label avoids signs before it avoids dots.
  const signOffsets = [-24, 0, 24].flatMap(across => [-24, 0, 24].map(down => [across, down] as const))
  const occupied = [...dots.value.map(pointOf),
    ...signs.value.flatMap(({ left, top }) => signOffsets.map(([across, down]) => ({ x: left + across, y: top + down })))]
    .map(({ x, y }) => [x, -y])
  return props.regions.flatMap(({ code, name, middle, rings }) => {
    if (!middle) return []
    const { x, y } = project.value(...middle)
    const border = rings.flat().map(place => project.value(...place)).map(corner => [corner.x, -corner.y])
    const [across, down] = freePlace([x, -y], [...occupied, ...border], 2)
    // Later name labels avoid this label as they avoid a sign.
    occupied.push(...signOffsets.map(([right, below]) => [x + 2 * across + right, -(y + 2 * down + below)]))
    const hour = props.quality?.air.find(one => one.division === code)?.now
    return [{ code, name, air: hour?.air, until: hour?.until, x: x + 2 * across, y: y + 2 * down }]
  })
})
</script>

<template>
  <svg :viewBox="`0 0 ${width} ${height}`" :width="width" :height="height" role="group" aria-label="地图，边界仅作示意">
    <path v-for="one in regionPaths" :key="one.code" :d="one.path" class="land" :data-county="one.code"
      :class="{ lit: drilled && liesIn(drilled.division, one.code), aside: county && one.code !== county }" @click="emit('county', one.code)" />
    <g class="dots">
      <path v-for="{ state, path } in layers" :key="state" :d="path" :class="state" />
      <path :d="layers.find(one => one.state === 'missing')!.path" class="hollow" />
    </g>
    <g v-for="(one, place) in sections" :key="place" class="section" :transform="`translate(${one.x} ${one.y})`">
      <title>{{ one.name }} {{ one.grade.name }}</title>
      <rect v-if="one.good" x="-8" y="-8" width="16" height="16" :fill="one.grade.colour" />
      <template v-else>
        <rect x="-26" y="-18" width="52" height="36" :fill="one.grade.colour" />
        <text :style="{ fill: paint(one.grade).color }">{{ shortClass(one.grade) }}</text>
      </template>
      <text v-if="one.day" class="age near" :y="one.good ? 24 : 34">{{ ageText(one.day, now) }}</text>
    </g>
    <circle v-for="{ matter, x, y } in minorMatters" :key="matter.id" :cx="x" :cy="y" r="13" class="other" :class="matter.attention"
      @click="emit('drill', matter.id)">
      <title>{{ matter.number }} {{ matter.target }}</title>
    </circle>
    <text v-for="one in nameLabels" :key="one.code" :x="one.x" :y="one.y" class="name" :class="{ quiet: county && one.code !== county }" role="button"
      tabindex="0"
      @click="emit('county', one.code)" @keydown.enter="emit('county', one.code)">
      {{ one.name }}<template v-if="one.air?.grade"><tspan dx="4" :fill="one.air.grade.colour">▮</tspan><tspan dx="2">{{ one.air.index }}</tspan></template>
      <tspan v-if="one.air?.grade && isOld(one.until, now)" :x="one.x" dy="30" class="age near">停在 {{ clockText(one.until!) }}</tspan>
    </text>
    <g v-for="{ matter, crew, x, y, left, top } in signs" :key="matter?.id ?? crew?.taskId" :transform="`translate(${left} ${top})`">
      <path :d="`M0 0L${x - left} ${y - top}`" class="stem" />
      <g v-if="matter" class="pin" :class="matter.attention" @click="emit('drill', matter.id)">
        <circle v-if="matter.fresh || matter === (drilled ?? shown[0])" r="35" class="ring" />
        <circle r="26" /><text>{{ matter.number }}</text>
      </g>
      <a v-else-if="crew" class="crew" :class="crew.onSite ? 'there' : 'coming'" :href="`/tasks/${crew.taskId}`" target="_blank" :aria-label="crew.target">
        <title>{{ crew.names.join('、') }}{{ crew.onSite ? '正在' : '今日检查' }}{{ crew.target }}</title>
        <circle r="20" class="ring" /><circle cy="-5" r="5.5" /><path d="M-10 10a10 8 0 0 1 20 0z" />
      </a>
    </g>
  </svg>
</template>

<style scoped>
svg { display: block; }
.land { fill: var(--land); fill-rule: evenodd; stroke: var(--border); stroke-width: 2; stroke-linejoin: round; cursor: pointer; }
.land.lit, .land:hover { fill: var(--land-lit); }
.land.aside { fill: var(--page); stroke: var(--line); }
.dots path { stroke: currentcolor; stroke-width: 10; stroke-linecap: round; pointer-events: none; }
.dots .over, .dots .near, .dots .missing { stroke-width: 14; }
.dots .hollow { stroke: var(--land); stroke-width: 9; }
.other { fill: transparent; stroke: currentcolor; stroke-width: 2; cursor: pointer; }
text { fill: currentcolor; text-anchor: middle; dominant-baseline: central; cursor: pointer; }
.name { font-size: 30px; stroke: var(--land); stroke-width: 5; paint-order: stroke; }
.section text { font-weight: 700; cursor: default; }
.age { font-size: 24px; fill: currentcolor; stroke: var(--land); stroke-width: 5; paint-order: stroke; }
.stem { stroke: var(--ink-2); stroke-width: 2; }
.pin, .crew { fill: currentcolor; cursor: pointer; }
.pin text { fill: var(--page); font-size: 30px; font-weight: 700; }
.ring { fill: var(--page); stroke: currentcolor; stroke-width: 3; }
</style>
