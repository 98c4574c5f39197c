<script setup lang="ts">
import { computed, ref } from 'vue'
import { get } from '@/api/client'
import type { MapPoint } from '@/ui/map/points'
import { borderOf } from '@/ui/map/reach'
import RegionMap from '@/ui/RegionMap.vue'
import { useLoad } from '@/ui/useLoad'
import { linesOf, marksOf } from './drawn'
import type { Fence, PersonTrack } from './outing'

/** Tracks and fences over the borders of a division. */
const props = defineProps<{ region: string, tracks: readonly PersonTrack[], fences: readonly Fence[], points: readonly MapPoint[] }>()
const selected = defineModel<string>('selected')
const look = defineModel<string>('look', { default: '' })

const baseMaps = useLoad(() => get('/api/base-maps'))
// Map tiles may come from an external server, which would learn where the user is looking, so they are loaded only after a click.
const showsTiles = ref(false)
const lines = computed(() => linesOf(props.tracks))
const marks = computed(() => marksOf(props.tracks))
const rings = computed(() => props.fences.map(fence => borderOf({ middle: [fence.longitude, fence.latitude], km: fence.metres / 1000 })))
</script>

<template>
  <RegionMap v-model:selected="selected" v-model:look="look" :region="region" :points="points" :marks="marks" :lines="lines" :reach="rings"
    :base="showsTiles ? baseMaps.data.value?.[0] : undefined" label="执法轨迹">
    <p v-if="tracks.length || baseMaps.data.value?.length" class="legend map-legend">
      <el-checkbox v-if="baseMaps.data.value?.length" v-model="showsTiles" size="small">底图</el-checkbox>
      <template v-if="tracks.length">“断”至“续”之间无位置，不连线；“疑”表示定位不准，“跳”表示位置跳变。</template>
    </p>
  </RegionMap>
</template>
