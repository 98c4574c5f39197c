<script setup lang="ts">
import { useTimeoutFn } from '@vueuse/core'
import { computed, defineAsyncComponent, onActivated, onDeactivated, ref, watch } from 'vue'
import { get } from '@/api/client'
import LoadState from '@/ui/LoadState.vue'
import RegionMap from '@/ui/RegionMap.vue'
import { borderOf, readReach, sectorsOf, writeReach, type Place } from '@/ui/map/reach'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import LayerPanel from './LayerPanel.vue'
import ReachTools from './ReachTools.vue'
import SpotList from './SpotList.vue'
import { at } from './marks'
import { filterOf, findSource, firstOf, pointsOf, readSources, standing } from './sources'
import { useMarks } from './useMarks'
import { useNames } from './useNames'
import { useRivers } from './useRivers'
import { useMapView } from './view'
import { hoursOf } from './wind'

// Components that appear only after a click are loaded lazily, so that they do not delay the first render.
const InsideList = defineAsyncComponent(() => import('./InsideList.vue'))
const MarkItems = defineAsyncComponent(() => import('./MarkItems.vue'))
const RiverTools = defineAsyncComponent(() => import('./RiverTools.vue'))
const TimeBar = defineAsyncComponent(() => import('./TimeBar.vue'))
const WhoseGrid = defineAsyncComponent(() => import('./WhoseGrid.vue'))
const WindTools = defineAsyncComponent(() => import('./WindTools.vue'))
const SourceSummary = defineAsyncComponent(() => import('@/features/registry/sources/SourceSummary.vue'))

const view = useMapView()
const filter = computed(() => filterOf(view))
const load = useLoad(() => readSources(filter.value))
useLive('sources', () => void load.reload())
const delayedLoad = useTimeoutFn(() => void load.reload(), 250, { immediate: false })
watch(filter, () => delayedLoad.start())
const tags = useLoad(() => get('/api/sources/tags'))
const bases = useLoad(() => get('/api/base-maps'))
const base = computed(() => bases.data.value?.find(one => String(one.number) === view.base))

const allSources = computed(() => load.data.value ?? { groups: [], divisionNames: [], region: '' })
const listedSources = computed(() => standing(allSources.value, view.condition))
const count = computed(() => listedSources.value.groups.reduce((sum, group) => sum + group.ids.length, 0))
const shownSources = computed(() => firstOf(listedSources.value, 300))
const { near, names } = useNames(allSources, filter, () => view.source)
const points = computed(() => pointsOf(listedSources.value, names.value))
const conditions = computed(() => allSources.value.groups.map(group => ({ word: group.condition, tone: group.conditionTone, count: group.ids.length })))

const { points: marks, areas, notes, chosen: mark, withGrids, hours, hour, day } = useMarks(view)
const rivers = useRivers(view)
const { lines, credits } = rivers
const shownNotes = computed(() => ({ ...notes.value, rivers: `${rivers.count.value} 段` }))
const chosenSource = computed(() => findSource(allSources.value, view.source))
// The drawer is appended to the body and would otherwise stay open over the next page.
const inFront = ref(true)
onActivated(() => { inFront.value = true })
onDeactivated(() => { inFront.value = false })
const drawer = computed({
  get: () => inFront.value && (chosenSource.value ?? mark.value) !== undefined,
  set: open => { if (!open && inFront.value) view.source = '' },
})
const placeOfChosen = computed<Place | undefined>(() => (mark.value ? [mark.value.lon, mark.value.lat] : chosenSource.value?.place))
const clickedPlace = ref<Place>()
const gridPlace = computed(() => (withGrids.value ? placeOfChosen.value ?? clickedPlace.value : undefined))

const pendingShape = ref<number | 'area'>()
const reach = computed(() => readReach(view.within))
const borders = computed(() => {
  if (!reach.value) return []
  return [borderOf(reach.value), ...'km' in reach.value ? sectorsOf(reach.value, hoursOf(view.wind)) : []]
})
function setRingCentre(lon: number, lat: number) {
  view.within = writeReach({ middle: [lon, lat], km: Number(pendingShape.value) })
  pendingShape.value = undefined
}
function setArea(corners: Place[]) {
  if (corners.length >= 3) view.within = writeReach({ corners })
  pendingShape.value = undefined
}
function selectPlace(lon: number, lat: number) { [clickedPlace.value, view.source] = [[lon, lat], ''] }
</script>

<template>
  <LoadState :load="load" :rows="14">
    <template #default="{ data }">
      <div class="map-page">
        <RegionMap v-model:selected="view.source" v-model:look="view.at" :region="data.region" :points="points" :marks="marks" :areas="areas"
          :lines="lines" :credits="credits"
          :reach="borders" :base="base" :picking="typeof pendingShape === 'number'" :drawing="pendingShape === 'area'" label="污染源一张图" class="picture"
          @pick="setRingCentre" @drawn="setArea" @ground="selectPlace" @near="near = $event">
          <LayerPanel v-model:condition="view.condition" v-model:layers="view.layers" v-model:base="view.base" :conditions="conditions" :notes="shownNotes"
            :bases="bases.data.value ?? []" />
          <div class="over in-column-close">
            <WhoseGrid v-if="gridPlace" :place="gridPlace" />
            <TimeBar v-if="day" v-model:day="view.day" v-model:hour="view.hour" :hours="hours" :shown-day="day" />
          </div>
        </RegionMap>
        <aside class="card side" aria-label="企业列表">
          <el-input v-model="view.q" clearable placeholder="名称片段、拼音首字母、MN" aria-label="搜索企业" />
          <div class="chips">
            <el-select v-model="view.tag" clearable filterable :empty-values="[null, undefined]" value-on-clear="" aria-label="标签">
              <el-option value="" label="全部标签" />
              <el-option v-for="tag in tags.data.value" :key="tag" :value="tag" :label="tag" />
            </el-select>
            <el-select v-model="view.medium" clearable :empty-values="[null, undefined]" value-on-clear="" aria-label="介质">
              <el-option value="" label="全部介质" />
              <el-option value="air" label="废气" />
              <el-option value="water" label="废水" />
            </el-select>
          </div>
          <ReachTools v-model:within="view.within" v-model:waiting="pendingShape" :chosen="placeOfChosen" />
          <template v-if="reach">
            <template v-if="'km' in reach">
              <WindTools v-model:wind="view.wind" />
              <RiverTools v-model:river="view.river" :km="reach.km" :why-none="rivers.whyNone.value" />
            </template>
            <InsideList v-model:selected="view.source"
              :query="{ ...filter, condition: view.condition, within: view.within, wind: 'km' in reach ? view.wind : '',
                river: 'km' in reach && view.river !== '' }" />
          </template>
          <template v-else>
            <p class="hint">{{ count }} 家<template v-if="count > points.length">，其中 {{ count - points.length }} 家无坐标，仅在列表中显示</template>。边界仅作示意。</p>
            <SpotList v-model:selected="view.source" :spots="shownSources" />
            <p v-if="count > shownSources.length" class="hint">仅列出前 {{ shownSources.length }} 家，可输入名称缩小范围。</p>
            <p v-if="count === 0" class="hint">暂无符合条件的企业，请减少条件或更换地区。</p>
          </template>
        </aside>
      </div>
      <el-drawer v-model="drawer" :title="chosenSource ? plainText(chosenSource.name || names?.get(chosenSource.id) || '污染源') : '此处'" size="min(560px, 96vw)"
        append-to-body :modal="false" modal-penetrable destroy-on-close>
        <MarkItems v-if="mark" :items="mark.items.map(item => at(item, hour))" />
        <template v-else-if="chosenSource">
          <p class="full"><RouterLink :to="`/sources/${chosenSource.id}`">打开企业档案 ›</RouterLink></p>
          <SourceSummary :id="chosenSource.id" :key="chosenSource.id" />
        </template>
      </el-drawer>
    </template>
  </LoadState>
</template>

<style scoped>
.map-page { display: flex; gap: var(--gap-3); height: calc(100vh - 124px); min-height: 460px; }
.picture { flex: 1; min-width: 0; }
.side { display: flex; flex-direction: column; flex: none; width: 320px; gap: var(--gap-2); min-height: 0; }
.chips { display: flex; gap: var(--gap-2); }
.over { position: absolute; left: 50%; bottom: 12px; width: min(460px, calc(100% - 240px)); transform: translateX(-50%); }
.over > * { padding: 6px 12px; background: rgb(255 255 255 / 94%); border-radius: var(--radius); box-shadow: var(--float); }
.full { text-align: right; margin-bottom: var(--gap-3); }
@media (max-width: 1000px) {
  .map-page { flex-direction: column; height: auto; }
  .picture { min-height: 420px; }
  .side { width: auto; }
  .over { right: 10px; bottom: 34px; left: 10px; width: auto; transform: none; }
}
</style>
