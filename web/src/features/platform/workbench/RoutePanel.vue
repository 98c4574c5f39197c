<script setup lang="ts">
import { Top } from '@element-plus/icons-vue'
import { getDistance } from 'ol/sphere'
import { computed, ref } from 'vue'
import { useRouter } from 'vue-router'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { shortName } from '@/features/monitoring/latest/latest'
import OverviewPanel from '@/features/platform/overview/OverviewPanel.vue'
import { useDivisions } from '@/frame/divisions'
import { toneColours } from '@/ui/map/points'
import RegionMap from '@/ui/RegionMap.vue'
import { useRemembered } from '@/ui/remembered'
import { useLoad, type Load } from '@/ui/useLoad'
import { dayText, plainText, today } from '@/ui/format'

type Trip = Schemas['ReadOwnVisitsTrip']

/** Today's visits on the map. The oldest comes first, then always the nearest remaining one, unless the officer has reordered them. */
const props = defineProps<{ load: Load<Schemas['ReadOwnVisitsTrips']> }>()
const [divisions, router] = [useDivisions(), useRouter()]
const baseMaps = useLoad(() => get('/api/base-maps'))
const savedOrder = useRemembered<string[]>('workbench.route', [])
const ordering = ref(false)
const placeOf = (trip: Trip): [number, number] => [trip.site!.longitude, trip.site!.latitude]
const metresBetween = (one?: Trip, other?: Trip) => (one?.site && other?.site ? getDistance(placeOf(one), placeOf(other)) : Number.MAX_SAFE_INTEGER)

const stops = computed(() => {
  const dueTrips = props.load.data.value?.items.filter(trip => trip.on <= today()) ?? []
  const route = savedOrder.value.flatMap(id => dueTrips.filter(trip => trip.id === id))
  const remaining = dueTrips.filter(trip => !route.includes(trip))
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
const hint = computed(() => {
  const metres = locatedStops.value.slice(1).reduce((sum, trip, at) => sum + metresBetween(locatedStops.value[at], trip), 0)
  return stops.value.length ? `${stops.value.length} 处${metres >= 1000 ? `，直线约 ${Math.round(metres / 1000)} 公里` : ''}` : undefined
})
const nextTrip = computed(() => props.load.data.value?.items.find(trip => trip.on > today()))

function moveUp(at: number) {
  const ids = stops.value.map(trip => trip.id)
  ids.splice(at - 1, 0, ...ids.splice(at, 1))
  savedOrder.value = ids
}
</script>

<template>
  <OverviewPanel title="今天的路线" :hint="hint" :load="load" :class="{ idle: !locatedStops.length }">
    <template #head>
      <button v-if="stops.length > 1" type="button" class="as-link order" @click="ordering = !ordering">{{ ordering ? '完成' : '调整顺序 ›' }}</button>
    </template>
    <p v-if="!stops.length" class="hint none">今天没有安排现场检查。{{ nextTrip ? `下一处在${dayText(nextTrip.on)}：${shortName(plainText(nextTrip.target))}。` : '' }}</p>
    <template v-else>
      <RegionMap v-if="points.length && divisions.area" class="map" :region="divisions.area" :points="points" :lines="lines" :base="baseMaps.data.value?.[0]"
        fit-drawn label="今天的路线" @update:selected="id => id && router.push(`/tasks/${id}`)" />
      <ol :class="{ ordering }">
        <li v-for="(trip, at) in stops" :key="trip.id">
          <button v-if="ordering" type="button" class="as-link" :disabled="at === 0" :aria-label="`先去${trip.target}`" @click="moveUp(at)">
            <el-icon><Top /></el-icon>
          </button>
          <RouterLink :to="`/tasks/${trip.id}`" :title="plainText(trip.place)">{{ at + 1 }} {{ shortName(plainText(trip.target)) }}</RouterLink>
          <small v-if="!trip.site">（{{ plainText(trip.place) }}，地图上没有位置）</small>
        </li>
      </ol>
    </template>
  </OverviewPanel>
</template>

<style scoped>
.idle.panel.panel { flex-grow: 0; }
.order { margin-left: auto; font-size: 13px; }
.none { padding: 0 14px 14px; }
.map.map { flex: 1; min-height: 170px; border: 0; border-radius: 0; }
ol { display: flex; flex-wrap: wrap; gap: 2px 14px; max-height: 96px; margin: 0; padding: 6px 14px; overflow-y: auto; font-size: 12px; list-style: none; }
.ordering { flex-flow: column; max-height: none; font-size: 13px; } .ordering button { margin-right: 6px; }
small { color: var(--ink-3); font-size: 12px; }
</style>
