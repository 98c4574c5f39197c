<script setup lang="ts">
import { computed } from 'vue'
import RegionMap from '@/ui/RegionMap.vue'
import AirCard from './AirCard.vue'
import AirLead from './AirLead.vue'
import GradeLegend from './GradeLegend.vue'
import { figure, paint, purposeNote, type AirNow } from './quality'

/** The newest hour: the chosen place above, stations on the map, and a card for each. */
const props = defineProps<{ now: AirNow }>()
/** Code of a county or id of a station; empty for the whole area. */
const place = defineModel<string>({ required: true })
const station = computed(() => props.now.air.stations.find(one => one.id === place.value))
const shownPlace = computed(() => station.value?.place ?? props.now.air.counties.find(one => one.division === place.value) ?? props.now.air.area)
// Another department's station is on the map only when selected, because it often stands beside the bureau's and would cover it.
const mapStations = computed(() => props.now.air.stations.filter(one => !one.department || one === station.value))
const points = computed(() => mapStations.value.map(({ id, longitude, latitude, place: { name, now } }) => ({
  id, lon: longitude, lat: latitude, label: name, badge: { text: figure(now?.air.index), level: now?.air.grade?.level, ...paint(now?.air.grade) },
})))
const toggle = (key: string) => { place.value = key === place.value ? '' : key }
</script>

<template>
  <AirLead :place="shownPlace" :factors="now.factors" :advice="now.advice" />
  <p class="hint">实时数据未经审核。地区的数值取参与评价各站的均值，不计入的站点在卡片上注明。</p>
  <div class="beside">
    <div class="map">
      <RegionMap :region="now.air.area.division" :points="points" :selected="station?.id" label="空气站" @update:selected="id => { place = id ?? '' }" />
      <GradeLegend :grades="now.grades" />
    </div>
    <div class="places">
      <template v-if="now.air.counties.length > 1">
        <h2>区县</h2>
        <div class="cards">
          <AirCard v-for="one in now.air.counties" :key="one.division" :place="one" :chosen="one.division === place" @click="toggle(one.division)" />
        </div>
      </template>
      <h2>站点 <RouterLink v-if="station" class="beside-heading" :to="`/sites/${station.id}`">查看{{ station.place.name }}的档案和数据</RouterLink></h2>
      <div class="cards">
        <AirCard v-for="one in now.air.stations" :key="one.id" :place="one.place" :chosen="one.id === place"
          :note="purposeNote(one)" @click="toggle(one.id)" />
      </div>
    </div>
  </div>
</template>

<style scoped>
.map, .places { display: flex; flex-direction: column; gap: var(--gap-2); min-width: 0; }
.map .region-map { height: 460px; }
.cards { display: grid; grid-template-columns: repeat(auto-fill, minmax(136px, 1fr)); gap: var(--gap-2); }
</style>
