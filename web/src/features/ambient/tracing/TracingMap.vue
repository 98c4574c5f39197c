<script setup lang="ts">
import { computed } from 'vue'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import type { MapPoint } from '@/ui/map/points'
import { borderOf, sectorsOf, type Place } from '@/ui/map/reach'
import NearMap from './NearMap.vue'

/** The site, the direction from which wind or water reached it, and the suspects by rank. */
const props = defineProps<{ report: Schemas['TraceReport'], division: string, siteName: string }>()
const selected = defineModel<string>('selected')

const middle = computed<Place>(() => [props.report.longitude, props.report.latitude])
const sources = computed(() => [...props.report.suspects, ...props.report.cleared])
const toPoint = (one: Schemas['TraceSuspect']): MapPoint =>
  ({ id: one.enterpriseId, lon: one.longitude, lat: one.latitude, label: one.name, tone: words.SuspectLevel[one.level].tone ?? 'plain' })

const marks = computed<MapPoint[]>(() => [
  ...props.report.complaints.flatMap(({ id, number, longitude, latitude }) =>
    (longitude && latitude ? [{ id, lon: longitude, lat: latitude, label: number, sign: '诉', tone: 'near' as const }] : [])),
  ...props.report.cleared.map(one => ({ ...toPoint(one), sign: '排' })),
  ...props.report.suspects.map((one, at) => ({ ...toPoint(one), sign: String(at + 1) })).reverse(),
  { id: 'site', lon: middle.value[0], lat: middle.value[1], label: props.siteName, sign: '站', tone: 'blue' },
])
// Markers show no names, so the selected source also gets a labelled point.
const namedPoints = computed(() => sources.value.filter(one => one.enterpriseId === selected.value).map(toPoint))
const viewPlaces = computed(() => [middle.value, ...props.report.suspects.slice(0, 6).map((one): Place => [one.longitude, one.latitude]),
  ...props.report.suspects.length ? [] : borderOf({ middle: middle.value, km: 4 })])

const hours = computed(() => props.report.wind.filter(hour => hour.weighed))
const hasCalm = computed(() => hours.value.some(hour => hour.calm))
const sectors = computed(() => sectorsOf({ middle: middle.value, km: props.report.kilometres },
  hours.value.flatMap(hour => (hour.from === null ? [] : [Math.round(hour.from / 5) * 5])), props.report.halfSector))
const reach = computed(() => [...sectors.value, ...hasCalm.value ? [borderOf({ middle: middle.value, km: props.report.calmKilometres })] : []])
const river = computed(() => props.report.river.map(line => ({ name: '', corners: line as Place[], strong: true })))
const legend = computed(() => ['站：站点', '数字：嫌疑排名', props.report.cleared.length && '排：已排除',
  props.report.complaints.some(one => one.longitude) && '诉：举报',
  sectors.value.length && '扇形：各小时的来风', hasCalm.value && '圆圈：静风时的范围', river.value.length && '蓝线：上游河段'].filter(Boolean).join('　'))
</script>

<template>
  <NearMap v-model:selected="selected" :division="division" :about="viewPlaces" :marks="marks" :points="namedPoints" :lines="river" :reach="reach" label="溯源地图">
    {{ legend }}
  </NearMap>
</template>
