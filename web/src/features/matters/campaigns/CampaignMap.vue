<script setup lang="ts">
import { getDistance } from 'ol/sphere'
import { computed } from 'vue'
import { get } from '@/api/client'
import { useDivisions } from '@/frame/divisions'
import { toneColours, type MapArea, type MapPoint } from '@/ui/map/points'
import { borderOf } from '@/ui/map/reach'
import RegionMap from '@/ui/RegionMap.vue'
import { useLoad } from '@/ui/useLoad'
import { markOf, marks, narrowed, openOf, tally, type Board, type Mark, type Narrowing } from './board'

/** Rings and points of a campaign. A click into a ring lists its points; while `picking`, a click gives the place of a new site. */
const props = defineProps<{ board: Board, picking: boolean }>()
const by = defineModel<Narrowing>('by', { required: true })
const selected = defineModel<string>('selected', { required: true })
const emit = defineEmits<{ pick: [lon: number, lat: number] }>()
const divisions = useDivisions()
const bases = useLoad(() => get('/api/base-maps'))

const rings = computed(() => props.board.sites.filter(site => !by.value.site || site.id === by.value.site).map(site => {
  const { open, left, problems, points } = tally(props.board, { site: site.id })
  const outstanding = [open && `${open} 个问题未整改`, left && `${left} 个点位未查`].filter(Boolean).join('，')
  return {
    site, border: borderOf({ middle: [site.longitude, site.latitude], km: site.radius / 1000 }),
    tone: open ? 'bad' as const : left ? 'near' as const : 'accent' as const,
    words: outstanding || (problems ? '已查完，问题已整改' : points ? '已查完' : '范围内无点位'),
  }
}))
const areas = computed(() => rings.value.map(({ site, border, tone }): MapArea =>
  ({ id: site.id, name: '', rings: [border], tone: tone === 'bad' ? tone : 'accent', faint: true })))
const signs = computed(() => rings.value.flatMap(({ site, border, tone, words }): MapPoint[] => [
  { id: site.id, lon: site.longitude, lat: site.latitude, label: site.name, sign: '考', tone: 'plain' },
  { id: `${site.id} name`, lon: site.longitude, lat: site.latitude, label: site.name, shape: 'caption', tone: 'plain', shift: [0, -22] },
  // When there are many rings, only those with an open problem get a status caption, for lack of room.
  ...rings.value.length <= 8 || tone === 'bad'
    ? [{ id: `${site.id} words`, lon: border[0]![0], lat: border[0]![1], label: words, shape: 'caption', tone, shift: [0, 16] } satisfies MapPoint]
    : [],
]))
const points = computed(() => {
  const open = openOf(props.board)
  return narrowed(props.board, by.value).flatMap((spot): MapPoint[] => {
    const { id, longitude, latitude, name } = spot.point
    const figure = String(open.findIndex(one => one.pointId === id) + 1 || '')
    return longitude === null || latitude === null ? [] : [{ id, lon: longitude, lat: latitude, label: name, figure, ...marks[markOf(spot, props.board)] }]
  })
})
const legend = computed(() => (['open', 'waiting', 'mended', 'clean'] as Mark[])
  .map(mark => ({ mark, ...marks[mark], count: narrowed(props.board, { ...by.value, mark }).length })))

function toggleSite(site?: string) { by.value = { site: site === by.value.site ? undefined : site } }
function select(id = '') {
  const site = props.board.sites.find(one => id.startsWith(one.id))
  if (site) toggleSite(site.id)
  else selected.value = id
}
const onGroundClick = (lon: number, lat: number) =>
  toggleSite(props.board.sites.find(site => getDistance([lon, lat], [site.longitude, site.latitude]) <= site.radius)?.id)
</script>

<template>
  <RegionMap v-if="divisions.tree.length" :selected="selected" :region="divisions.tree[0]!.code" :points="points" :marks="signs" :areas="areas"
    :base="bases.data.value?.[0]" :picking="picking" fit-drawn label="点位地图" @update:selected="select" @ground="onGroundClick"
    @pick="(lon, lat) => emit('pick', lon, lat)">
    <div class="legend">
      <button v-for="one in legend" :key="one.mark" type="button" :aria-pressed="by.mark === one.mark"
        @click="by = { ...by, mark: by.mark === one.mark ? undefined : one.mark }">
        <i :class="one.shape" :style="{ color: toneColours[one.tone] }" />{{ one.word }} {{ one.count }}
      </button>
    </div>
  </RegionMap>
</template>

<style scoped>
.legend { position: absolute; right: 12px; bottom: 24px; display: flex; flex-wrap: wrap; background: var(--surface); border: 1px solid var(--line); }
.legend button { padding: 6px 10px; border: 0; background: none; color: var(--ink); font-size: 12px; cursor: pointer; }
.legend button[aria-pressed='true'] { background: var(--accent-soft); }
i { display: inline-block; width: 10px; height: 10px; margin-right: 6px; border-radius: 50%; background: currentcolor; }
.diamond { border-radius: 0; transform: rotate(45deg); } .hollow { border: 2px solid; background: none; }
</style>
