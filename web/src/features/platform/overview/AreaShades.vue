<script setup lang="ts">
import { computed, watch } from 'vue'
import type { Place } from '@/ui/map/reach'
import { boxOf, regionsOf, type Region } from '@/ui/map/regions'
import { useLoad } from '@/ui/useLoad'

/** A static map of a region's shaded divisions. Renders nothing if none of them has a border. */
const props = defineProps<{ region: string, shades: Readonly<Record<string, string>> }>()
const emit = defineEmits<{ pick: [code: string] }>()

const load = useLoad(async () => (await regionsOf(props.region)).filter(one => one.rings.length > 0))
watch(() => props.region, () => load.reload())

const box = computed(() => {
  const [west, south, east, north] = boxOf((load.data.value ?? []).flatMap(one => one.rings.flat()))
  // A degree of longitude is shorter the further north.
  const narrow = Math.cos((south + north) / 2 * Math.PI / 180)
  return { west, north, narrow, width: (east - west) * narrow * 100, height: (north - south) * 100 }
})
const project = ([lon, lat]: Place) => [(lon - box.value.west) * box.value.narrow * 100, (box.value.north - lat) * 100] as const
const pathOf = ({ rings }: Region) => rings.map(ring => `M${ring.map(point => project(point).map(n => n.toFixed(1)).join(' ')).join('L')}Z`).join('')
const shapes = computed(() => (load.data.value ?? []).map(one => ({ ...one, path: pathOf(one), at: one.middle && project(one.middle) })))
const isDark = (code: string) => Number(/^rgb\((\d+)/.exec(props.shades[code] ?? '')?.[1] ?? 255) < 130
</script>

<template>
  <svg v-if="shapes.length" :viewBox="`0 0 ${box.width.toFixed(0)} ${box.height.toFixed(0)}`" role="img" aria-label="各区县高于限值的小时数，边界仅作示意">
    <g v-for="one in shapes" :key="one.code" @click="emit('pick', one.code)">
      <path :d="one.path" :fill="shades[one.code] ?? '#eef2f0'" />
      <text v-if="one.at" :x="one.at[0]" :y="one.at[1]" :font-size="box.width / 15" :class="{ light: isDark(one.code) }">{{ one.name }}</text>
    </g>
  </svg>
</template>

<style scoped>
svg { height: 100%; }
g { cursor: pointer; }
path { fill-rule: evenodd; stroke: #fff; stroke-width: 1.2; }
g:hover path { stroke: var(--ink); }
text { fill: var(--ink); text-anchor: middle; dominant-baseline: middle; pointer-events: none; }
.light { fill: #fff; }
</style>
