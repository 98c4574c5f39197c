<script setup lang="ts">
import { computed, ref } from 'vue'
import { call, get } from '@/api/client'
import { useSession } from '@/frame/session'
import LoadState from '@/ui/LoadState.vue'
import type { MapPoint } from '@/ui/map/points'
import { sectorsOf, type Place } from '@/ui/map/reach'
import { perform } from '@/ui/feedback'
import SeriesChart from '@/ui/SeriesChart.vue'
import { useFollowingLoad } from '@/ui/useLoad'
import { fullText, plainText } from '@/ui/format'
import NearMap from '../tracing/NearMap.vue'
import { piecesOf, shadesOf, unmeasured, valueText } from './shades'

/** A track on the map in the colours of its values, its curve, and its hot spots with their sources. */
const props = defineProps<{ id: string, division: string, withdrawn: boolean }>()
const session = useSession()
const factor = ref<string>()
const load = useFollowingLoad(() => get(`/api/surveys/${props.id}/track`, { factor: factor.value }))

const pickedNumber = ref<string>()
const spots = computed(() => load.data.value?.spots.map(one => one.found) ?? [])
const chosenSpot = computed(() => spots.value.find(one => String(one.number) === pickedNumber.value) ?? spots.value[0])
const shades = computed(() => (load.data.value ? shadesOf(load.data.value) : []))
const lines = computed(() => (load.data.value ? piecesOf(load.data.value, shades.value) : []))
const trackPlaces = computed(() => load.data.value?.points.map((point): Place => [point.longitude, point.latitude]) ?? [])
const marks = computed(() => spots.value.map((one): MapPoint =>
  ({ id: String(one.number), lon: one.longitude, lat: one.latitude, label: '高值区', sign: String(one.number), tone: 'bad', shift: [14, -14] })))
const sources = computed(() => chosenSpot.value?.sources.map((one): MapPoint =>
  ({ id: one.enterpriseId, lon: one.longitude, lat: one.latitude, label: one.name, tone: 'plain' })))
const sector = computed(() => {
  const [track, spot] = [load.data.value, chosenSpot.value]
  if (!track || !spot || spot.windFrom === null) return []
  return sectorsOf({ middle: [spot.longitude, spot.latitude], km: track.kilometres }, [spot.windFrom], track.halfSector)
})
const series = computed(() => (load.data.value
  ? [{ key: 'track', ...load.data.value.factor, points: load.data.value.points.map(point => [point.at, point.value] as const) }]
  : []))

const isSaving = ref(false)
async function createFinding(spot: number, enterpriseId: string) {
  isSaving.value = true
  await perform(() => call('POST', `/api/surveys/${props.id}/findings`, { spot, enterpriseId }), '已登记为非现场发现')
  await load.reload()
  isSaving.value = false
}
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <div class="in-column gap-above">
        <el-radio-group v-if="data.factors.length > 1" :model-value="data.factor.name" aria-label="因子" @update:model-value="name => { factor = String(name) }">
          <el-radio-button v-for="name in data.factors" :key="name" :value="name">{{ plainText(name) }}</el-radio-button>
        </el-radio-group>
        <NearMap :selected="chosenSpot && String(chosenSpot.number)" :division="division" :about="trackPlaces" :marks="marks" :points="sources" :lines="lines"
          :reach="sector" label="走航轨迹" @update:selected="one => { pickedNumber = one }">
          {{ plainText(`${data.factor.name} ${data.factor.unit}`) }}
          <span v-for="shade in shades" :key="shade.colour" class="shade"><i :style="{ background: shade.colour }" />{{ shade.word }}</span>
          <span v-if="data.points.some(point => point.value === null)" class="shade"><i :style="{ background: unmeasured }" />未测</span>
        </NearMap>
        <SeriesChart :series="series" :limits="[{ label: '高值线', value: Number(data.threshold.toPrecision(3)) }]" :height="180" />
        <p v-for="note in data.notes" :key="note" class="hint">{{ plainText(note) }}</p>
        <h2>高值区</h2>
        <p v-if="!data.spots.length" class="hint">沿途无连片的高值；背景为 {{ valueText(data.background) }} {{ plainText(data.factor.unit) }}。</p>
        <div v-for="{ found, beyond, findings } in data.spots" :key="found.number" class="spot" :class="{ chosen: found === chosenSpot }">
          <p>
            <button type="button" class="as-link" :aria-pressed="found === chosenSpot"
              @click="pickedNumber = String(found.number)">第 {{ found.number }} 处</button>
            最高{{ found.aboveRange ? '至少' : '' }} <b>{{ valueText(found.peak) }}</b>
            {{ plainText(data.factor.unit) }}{{ found.aboveRange ? '（超出量程），平均至少' : '，平均' }} {{ valueText(found.mean) }}，背景 {{ valueText(found.background) }}
            <span class="hint">{{ fullText(found.at).slice(11) }} · {{ found.points }} 个点</span>
          </p>
          <p class="hint">{{ found.way }}：{{ found.sources.length ? '' : '辖区内无已登记的来源。' }}{{ beyond ? '辖区以外还有来源，请报上级协调。' : '' }}</p>
          <p v-for="source in found.sources" :key="source.enterpriseId" class="source in-row to-ends">
            <span><RouterLink :to="`/sources/${source.enterpriseId}`">{{ plainText(source.name) }}</RouterLink> {{ source.where }}</span>
            <RouterLink v-if="findings[source.enterpriseId]" :to="`/offsite-findings/${findings[source.enterpriseId]}`">打开已登记的发现</RouterLink>
            <el-button v-else-if="!withdrawn && session.may('checkOrders')" size="small" :disabled="isSaving"
              @click="createFinding(found.number, source.enterpriseId)">登记为发现</el-button>
          </p>
        </div>
      </div>
    </template>
  </LoadState>
</template>

<style scoped>
.shade { margin-left: var(--gap-3); white-space: nowrap; }
.shade i { display: inline-block; width: 16px; height: 6px; margin-right: var(--gap-1); border-radius: 3px; vertical-align: 1px; }
.spot { display: grid; gap: var(--gap-1); padding: var(--gap-2) var(--gap-3); border: 1px solid var(--line); border-radius: var(--radius); }
.spot b { font-size: 18px; }
.chosen { border-color: var(--accent); }
</style>
