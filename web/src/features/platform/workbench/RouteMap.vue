<script setup lang="ts">
import { getDistance } from 'ol/sphere'
import { computed } from 'vue'
import { useRouter } from 'vue-router'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { shortName } from '@/features/monitoring/latest/latest'
import { useDivisions } from '@/frame/divisions'
import { toneColours } from '@/ui/map/points'
import RegionMap from '@/ui/RegionMap.vue'
import { useRemembered } from '@/ui/remembered'
import { useLoad } from '@/ui/useLoad'
import { plainText, today } from '@/ui/format'

type Trip = Schemas['ReadOwnVisitsTrip']

/** Today's visits on the map. The oldest comes first, then always the nearest remaining one, unless the officer has reordered them. */
const props = defineProps<{ trips: readonly Trip[] }>()
const [divisions, router] = [useDivisions(), useRouter()]
const baseMaps = useLoad(() => get('/api/base-maps'))
const savedOrder = useRemembered<string[]>('workbench.route', [])
const placeOf = (trip: Trip): [number, number] => [trip.site!.longitude, trip.site!.latitude]
const metresBetween = (one?: Trip, other?: Trip) => (one?.site && other?.site ? getDistance(placeOf(one), placeOf(other)) : Number.MAX_SAFE_INTEGER)

const stops = computed(() => {
  const route = savedOrder.value.flatMap(id => props.trips.filter(trip => trip.id === id))
  const remaining = props.trips.filter(trip => !route.includes(trip))
  while (remaining.length) {
    const last = route[route.length - 1]
    route.push(remaining.sort((a, b) => metresBetween(last, a) - metresBetween(last, b)).shift()!)
  }
  return route
})
const locatedStops = computed(() => stops.value.filter(trip => trip.site))
const points = computed(() => locatedStops.value.map(trip => ({
  id: trip.id, lon: trip.site!.longitude, lat: trip.site!.latitude, label: shortName(plainText(trip.target)),
  badge: { text: String(stops.value.indexOf(trip) + 1), background: toneColours[trip.on < today() ? 'bad' : 'accent'], color: '#fff', level: 1 },
})))
const lines = computed(() => (locatedStops.value.length > 1 ? [{ name: '', corners: locatedStops.value.map(placeOf), colour: toneColours.accent }] : []))
const metres = computed(() => locatedStops.value.slice(1).reduce((sum, trip, at) => sum + metresBetween(locatedStops.value[at], trip), 0))

function moveUp(at: number) {
  const ids = stops.value.map(trip => trip.id)
  ids.splice(at - 1, 0, ...ids.splice(at, 1))
  savedOrder.value = ids
}
</script>

<template>
  <RegionMap v-if="points.length && divisions.area" class="map" :region="divisions.area" :points="points" :lines="lines" :base="baseMaps.data.value?.[0]"
    fit-drawn label="今天的路线" @update:selected="id => id && router.push(`/tasks/${id}`)" />
  <ol>
    <li v-for="(trip, at) in stops" :key="trip.id">
      <RouterLink :to="`/tasks/${trip.id}`">{{ shortName(plainText(trip.target)) }}</RouterLink>
      <span class="hint">{{ plainText(trip.place) }}{{ trip.site ? '' : '（地图上无位置）' }}</span>
      <button v-if="at > 0" type="button" class="as-link" :aria-label="`下一项任务：${trip.target}`" @click="moveUp(at)">提前</button>
    </li>
  </ol>
  <p v-if="metres >= 1000" class="hint">全程直线距离约 {{ Math.round(metres / 1000) }} 公里</p>
</template>

<style scoped>
.map.map { height: 360px; }
li { padding: 3px 0; } li > * { margin-right: var(--gap-3); }
</style>
