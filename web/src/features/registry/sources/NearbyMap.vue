<script setup lang="ts">
import { computed } from 'vue'
import { get } from '@/api/client'
import RegionMap from '@/ui/RegionMap.vue'
import type { MapPoint } from '@/ui/map/points'
import { useLoad } from '@/ui/useLoad'
import { type Source } from './source'

/** The source among its neighbours of the same county. */
const props = defineProps<{ source: Source }>()
const county = props.source.division.slice(0, 6)
const load = useLoad(() => get('/api/sources/map', { division: county }))

const points = computed<MapPoint[]>(() => {
  const neighbours = (load.data.value?.spots ?? []).map(spot => ({
    id: spot.id, lon: spot.longitude, lat: spot.latitude, label: spot.name, tone: spot.conditionTone, word: spot.condition,
  }))
  const outlets = props.source.outlets
    .filter(outlet => outlet.longitude != null)
    .map(outlet => ({
      id: outlet.id, lon: outlet.longitude!, lat: outlet.latitude!, label: `${outlet.code} ${outlet.name}`, tone: 'blue' as const,
      word: outlet.medium === 'water' ? '废水排放口' : '废气排放口',
    }))
  return [...neighbours, ...outlets]
})
</script>

<template>
  <p v-if="source.longitude == null" class="hint">未登记坐标，地图上仅显示同县的其他企业。</p>
  <RegionMap :region="county" :points="points" :selected="source.id" label="附近企业" class="nearby" />
  <p class="hint">边界用于示意，不作为执法界线；企业点按状况着色，蓝点为本企业的排放口。</p>
</template>

<style scoped>
.nearby { height: 380px; }
</style>
