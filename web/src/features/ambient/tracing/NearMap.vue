<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { get } from '@/api/client'
import type { MapLine, MapPoint } from '@/ui/map/points'
import type { Place } from '@/ui/map/reach'
import RegionMap from '@/ui/RegionMap.vue'
import { useLoad } from '@/ui/useLoad'

/** A map of a few kilometres that opens with all the places in `about` in view. The slot holds the legend. */
const props = defineProps<{
  division: string
  about: readonly Place[]
  marks: readonly MapPoint[]
  points?: readonly MapPoint[]
  lines?: readonly MapLine[]
  reach?: readonly Place[][]
  label: string
}>()
const selected = defineModel<string>('selected')
const HEIGHT = 440
const bases = useLoad(() => get('/api/base-maps'))

const fittedView = computed(() => {
  const [lons, lats] = [props.about.map(place => place[0]), props.about.map(place => place[1])]
  const [west, east, south, north] = [Math.min(...lons), Math.max(...lons), Math.min(...lats), Math.max(...lats)]
  const lat = (south + north) / 2
  // The span in degrees of longitude. Zoom level 0 shows 360 degrees on 256 pixels.
  const span = Math.max(0.02, east - west, (north - south) / Math.cos(lat / 180 * Math.PI))
  return `${((west + east) / 2).toFixed(4)},${lat.toFixed(4)},${Math.log2(360 / 256 * (HEIGHT - 110) / span).toFixed(1)}`
})
const mapView = ref(fittedView.value)
watch(fittedView, now => { mapView.value = now })
</script>

<template>
  <RegionMap v-model:selected="selected" v-model:look="mapView" :region="`${division.slice(0, 4)}00`" :points="points" :marks="marks" :lines="lines"
    :reach="reach" :base="bases.data.value?.[0]" :label="label" :style="{ height: `${HEIGHT}px` }">
    <div class="legend map-legend"><slot /></div>
  </RegionMap>
</template>
