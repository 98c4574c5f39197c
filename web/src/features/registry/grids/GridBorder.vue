<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import { call, get } from '@/api/client'
import { asProblem } from '@/api/problem'
import type { RowOf, Schemas } from '@/api/served'
import ActionDialog from '@/ui/ActionDialog.vue'
import FileChoice from '@/ui/FileChoice.vue'
import FormField from '@/ui/FormField.vue'
import RegionMap from '@/ui/RegionMap.vue'
import type { MapArea } from '@/ui/map/points'
import type { Place } from '@/ui/map/reach'
import { plainText } from '@/ui/format'
import { datumWord } from '../sources/source'

/** 划定边界: drawn on the map, or taken from a map file or a table of corners. */
const props = defineProps<{ grid: RowOf<'/api/grids'> }>()
const open = defineModel<boolean>('open', { required: true })

type Shape = { type: string, coordinates?: unknown }
const model = ref<{ shape: Shape | null, datum: Schemas['Datum'] }>({ shape: null, datum: 'cgcs2000' })
const drawing = ref(false)
const fault = ref('')
const savedBorders = ref<Schemas['GridBordersBorder'][]>([])
const fileShapes = shallowRef<Schemas['ReadGridFileFound'][]>([])
watch(open, async now => {
  if (!now) return
  fileShapes.value = []
  model.value = { shape: null, datum: 'cgcs2000' }
  fault.value = ''
  savedBorders.value = await get('/api/grids/borders')
  drawing.value = !savedBorders.value.some(one => one.id === props.grid.id)
}, { immediate: true })

const drawnRing = ref<Place[]>()
// The areas on the map: the grid's own border until a new one is drawn, the other grids' borders, and the shapes chosen from a file.
const areas = computed<MapArea[]>(() => [
  ...savedBorders.value.filter(one => one.id !== props.grid.id || !model.value.shape).map(({ id, name, rings }) => ({ id, name, rings: rings as Place[][] })),
  ...chosenShapes.value.map(({ name, polygons }, at): MapArea => ({ id: `file ${at}`, name, rings: polygons.flat() as Place[][], tone: 'blue' })),
])

function closeRing(corners: Place[]) {
  drawing.value = false
  drawnRing.value = [...corners, corners[0]!]
  model.value = { shape: { type: 'Polygon', coordinates: [drawnRing.value] }, datum: 'cgcs2000' }
}
const pickedIndexes = ref<number[]>([])
const chosenShapes = computed(() => fileShapes.value.filter((_, at) => pickedIndexes.value.includes(at)))
function pickShapes(numbers: number[]) {
  pickedIndexes.value = numbers
  const coordinates = chosenShapes.value.flatMap(one => one.polygons)
  fault.value = chosenShapes.value.find(one => !one.polygons.length)?.words ?? ''
  model.value.shape = coordinates.length ? { type: 'MultiPolygon', coordinates } : null
}
async function readFile(file: File) {
  restartDrawing()
  drawing.value = false
  const body = new FormData()
  body.append('file', file, file.name)
  try {
    fileShapes.value = await call('POST', '/api/grids/borders/read', body)
    // A file may hold the grids of a whole county.
    pickShapes(fileShapes.value.flatMap((one, at) => (fileShapes.value.length === 1 || one.name === props.grid.name ? [at] : [])))
  }
  catch (thrown) { fault.value = asProblem(thrown).detail || asProblem(thrown).title }
}
function restartDrawing() { [drawnRing.value, model.value.shape, drawing.value, fileShapes.value, fault.value] = [undefined, null, true, [], ''] }
const save = () => call('PUT', `/api/grids/${props.grid.id}/border`, {
  ...model.value, version: savedBorders.value.find(one => one.id === props.grid.id)?.version ?? 0,
})
const check = () => ({ shape: model.value.shape && !fault.value ? undefined : ['请在地图上画出边界，或选择文件。'] })
</script>

<template>
  <ActionDialog v-model="model" v-model:open="open" :title="`划定${grid.name}的边界`" verb="保存" :save="save" :check="check">
    <FormField field="shape" label="边界" required>
      <RegionMap :region="grid.division.slice(0, 6)" :areas="areas" :reach="drawnRing && [drawnRing]" :drawing="drawing" label="网格边界" class="border-map"
        @drawn="closeRing" />
      <p class="hint">{{ drawing ? '沿边界逐点点击，双击结束。' : '' }}<button v-if="!drawing" type="button" class="as-link" @click="restartDrawing">重新画</button></p>
    </FormField>
    <FormField v-slot="{ id }" field="file" label="或导入文件" hint="地图文件，或每个拐点一行的坐标表">
      <FileChoice :id="id" accept=".geojson,.json,.topojson,.kml,.ovkml,.kmz,.gpx,.zip,.xlsx,.xls,.csv" @chosen="readFile" />
      <el-select v-if="fileShapes.length > 1" :model-value="pickedIndexes" multiple filterable placeholder="文件中有多个图形，请选择属于该网格的图形" aria-label="属于该网格的图形"
        @update:model-value="pickShapes">
        <el-option v-for="(one, at) in fileShapes" :key="at" :value="at" :label="plainText(one.name)" />
      </el-select>
      <p v-if="fault" class="fault small-text" role="alert">{{ plainText(fault) }}</p>
      <template v-else><p v-for="(one, at) in chosenShapes" :key="at" class="hint">{{ plainText(`${one.name}：${one.words}`) }}</p></template>
    </FormField>
    <FormField v-if="model.shape && !drawnRing" v-slot="{ id }" field="datum" label="文件的坐标系" required>
      <el-select :id="id" v-model="model.datum">
        <el-option v-for="(word, key) in datumWord" :key="key" :value="key" :label="key === 'cgcs2000' ? `${word}、WGS-84` : word" />
      </el-select>
    </FormField>
  </ActionDialog>
</template>

<style scoped>
.border-map { width: 100%; height: 340px; }
</style>
