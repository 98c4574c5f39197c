<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { get } from '@/api/client'
import { toneColours, type MapArea, type MapLine, type MapPoint } from '@/ui/map/points'
import type { Place } from '@/ui/map/reach'
import RegionMap from '@/ui/RegionMap.vue'
import { useLoad } from '@/ui/useLoad'
import { numberText, plainText } from '@/ui/format'

/** Map of the areas, lines and points of a batch's pending rows, as they will be stored. Renders nothing if the rows have no shapes. */
const props = defineProps<{
  id: string
  /** Changes when the rows do. */
  edition?: string | number
}>()
const load = useLoad(() => get(`/api/imports/batches/${props.id}/shapes`))
watch(() => [props.id, props.edition], () => void load.reload())
const shapes = computed(() => load.data.value?.shapes ?? [])
const baseMaps = useLoad(() => get('/api/base-maps'), false)
watch(() => shapes.value.length > 0, some => { if (some) void baseMaps.reload() })

const toneOf = (good: boolean) => (good ? 'accent' : 'bad')
const areas = computed(() => shapes.value.flatMap(({ name, good, rings }, at): MapArea[] =>
  (rings ? [{ id: String(at), name: plainText(name), rings: rings as Place[][], tone: toneOf(good) }] : [])))
// The thin line carries the name label.
const lines = computed(() => shapes.value.flatMap(({ name, good, line }): MapLine[] => (line
  ? [{ name: '', corners: line as Place[], strong: true, colour: toneColours[toneOf(good)] }, { name: plainText(name), corners: line as Place[] }]
  : [])))
const points = computed(() => shapes.value.flatMap(({ name, good, place, point }, at): MapPoint[] =>
  (point ? [{ id: String(at), lon: point[0]!, lat: point[1]!, label: plainText(name), word: plainText(place), tone: toneOf(good) }] : [])))
const badCount = computed(() => shapes.value.filter(one => !one.good).length)
const selected = ref<string>()
</script>

<template>
  <p v-if="load.problem.value" class="hint">地图未能加载：{{ load.problem.value.title }}</p>
  <RegionMap v-else-if="load.data.value && shapes.length" v-model:selected="selected" :region="load.data.value.region" :areas="areas" :lines="lines"
    :points="points" :base="baseMaps.data.value?.[0]" fit-drawn label="待存入的位置" class="shapes">
    <p class="legend map-legend">
      <b>待存入的位置</b>
      <span v-if="shapes.length > badCount"><i :style="{ background: toneColours.accent }" />可导入 {{ numberText(shapes.length - badCount) }} 行</span>
      <span v-if="badCount"><i :style="{ background: toneColours.bad }" />暂不能导入 {{ numberText(badCount) }} 行</span>
      <span v-if="load.data.value.lacking">另有 {{ numberText(load.data.value.lacking) }} 行无可显示的位置</span>
      <span v-if="load.data.value.looked >= 5000">只画出前 {{ numberText(load.data.value.looked) }} 行</span>
    </p>
  </RegionMap>
</template>

<style scoped>
.shapes { flex: none; height: 320px; }
.legend span { margin-left: var(--gap-3); white-space: nowrap; }
.legend i { display: inline-block; width: 10px; height: 10px; margin-right: var(--gap-1); border-radius: 2px; }
</style>
