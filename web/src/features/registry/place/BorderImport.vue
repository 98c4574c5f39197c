<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import { call, queryText } from '@/api/client'
import type { Schemas } from '@/api/served'
import { useDivisions } from '@/frame/divisions'
import DivisionSelect from '@/ui/DivisionSelect.vue'
import FileChoice from '@/ui/FileChoice.vue'
import type { MapArea } from '@/ui/map/points'
import type { Place } from '@/ui/map/reach'
import RegionMap from '@/ui/RegionMap.vue'
import { useBusy } from '@/ui/feedback'
import TableColumn from '@/ui/TableColumn.vue'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import { optionsOf } from '@/ui/tone'
import ZoneForm from './ZoneForm.vue'

/** Borders from a file or from 天地图: shown on the map and matched to their divisions before anything is stored. */
const props = defineProps<{ setting: Schemas['ShowHomeSetting'], from: 'file' | 'tianditu' }>()
const emit = defineEmits<{ saved: [], close: [] }>()
const divisions = useDivisions()
const datums = {
  cgcs2000: '自然资源部门、天地图或卫星定位（CGCS2000、WGS-84）',
  gcj02: '高德、腾讯地图或阿里云（GCJ-02）',
  bd09: '百度地图（BD-09）',
}
const maxFileBytes = 30 << 20

const file = shallowRef<File>()
const datum = ref<keyof typeof datums | ''>('')
const tooLarge = computed(() => (file.value?.size ?? 0) > maxFileBytes)
const preview = useLoad(async () => {
  if (props.from === 'tianditu') return call('POST', '/api/place/borders/tianditu')
  if (tooLarge.value) return undefined
  const form = new FormData()
  form.append('file', file.value!)
  const path = `/api/place/borders/preview${queryText({ datum: datum.value })}` as '/api/place/borders/preview'
  return call('POST', path, form as never)
}, false)
if (props.from === 'tianditu') void preview.reload()

/** The division of each shape; empty excludes the shape. Changing the datum moves the shapes but preserves these choices. */
const shapeDivisions = ref<string[]>([])
const shapes = computed(() => (preview.data.value?.shapes ?? []).map((shape, at) => ({ ...shape, at })))
watch(shapes, now => { if (shapeDivisions.value.length !== now.length) shapeDivisions.value = now.map(shape => shape.division ?? '') })
function previewFile(one: File) {
  [file.value, datum.value, preview.data.value, shapeDivisions.value] = [one, '', undefined, []]
  void preview.reload()
}

const areas = computed(() => shapes.value.flatMap(({ at, name, polygons }) => {
  const largestPart = polygons.reduce((most, one) => (one[0]!.length > most[0]!.length ? one : most))
  const label = divisions.nameOf(shapeDivisions.value[at] ?? '') ?? `${name}（不导入）`
  return polygons.map((rings, part): MapArea => ({ id: `${at} ${part}`, name: rings === largestPart ? label : '', rings: rings as Place[][] }))
}))
const count = computed(() => new Set(shapeDivisions.value.filter(Boolean)).size)
function describeEffect(code?: string) {
  if (!code) return '不导入'
  if (shapeDivisions.value.filter(one => one === code).length > 1) return '与同一区域的其他图形合并'
  return props.setting.parts?.find(one => one.code === code)?.bordered ? '替换原有边界' : '新的边界'
}
const unborderedParts = computed(() =>
  (props.setting.parts ?? []).filter(one => !one.bordered && !shapeDivisions.value.some(code => code.startsWith(one.code))))

const zoneShape = shallowRef<{ at: number, name: string }>()
function onZoneAdded(code: string) {
  shapeDivisions.value[zoneShape.value!.at] = code
  emit('saved')
}

const { busy: saving, run } = useBusy()
const canSave = computed(() => count.value > 0 && !preview.data.value?.asksDatum && !preview.loading.value && !preview.problem.value)
async function save() {
  const pieces = shapes.value.flatMap(({ at, polygons }) => (shapeDivisions.value[at] ? [{ division: shapeDivisions.value[at], polygons }] : []))
  await run(async () => {
    await call('PUT', '/api/place/borders', { origin: file.value?.name.slice(0, 200) ?? '天地图', pieces })
    emit('saved')
    emit('close')
  }, `已保存 ${count.value} 个区域的边界`)
}
</script>

<template>
  <section class="card import in-column-close">
    <h2>{{ from === 'file' ? '导入边界文件' : '从天地图载入边界' }}</h2>
    <template v-if="from === 'file'">
      <p class="hint">支持 GeoJSON、TopoJSON、KML、KMZ，或压缩为 zip 的 Shapefile（须包含 .dbf 和 .prj）。一般向本级自然资源部门索取 2000 国家大地坐标系的文件。</p>
      <FileChoice id="border-file" accept=".geojson,.json,.topojson,.kml,.kmz,.zip" @chosen="previewFile" />
    </template>
    <p v-if="tooLarge" class="fault" role="alert">文件超过 30 MB。请压缩为 zip，或只导出本地区。</p>
    <p v-else-if="preview.loading.value" role="status">{{ from === 'file' ? '正在读取文件…' : '正在向天地图逐个区县查询，请稍候…' }}</p>
    <p v-else-if="preview.problem.value" class="fault" role="alert">
      {{ preview.problem.value.title }}
      <button v-if="from === 'tianditu'" type="button" class="as-link" @click="preview.reload()">重试</button>
    </p>

    <template v-if="preview.data.value">
      <div v-if="preview.data.value.asksDatum || datum" class="datum">
        <b>边界文件来源</b><span class="hint">不同地图的坐标相差几百米，且无法从文件中判断。如不清楚，请咨询文件提供方。</span>
        <el-radio-group v-model="datum" aria-label="坐标系" @change="preview.reload()" :options="optionsOf(datums)" />
      </div>
      <p v-else class="hint">坐标系：{{ preview.data.value.system }}。</p>
      <p v-for="note in preview.data.value.notes" :key="note" class="note caution">{{ note }}</p>
      <div class="both">
        <el-table :data="shapes" max-height="420" row-key="at">
          <TableColumn v-slot="{ row }" :of="shapes" label="图形" min-width="120">{{ plainText(row.name) }}</TableColumn>
          <TableColumn v-slot="{ row }" :of="shapes" label="对应的区域" min-width="190">
            <DivisionSelect :model-value="shapeDivisions[row.at]" clearable placeholder="未匹配，请选择" :aria-label="`${row.name}对应的区域`" :persistent="false"
              @update:model-value="code => { shapeDivisions[row.at] = code ?? '' }" />
          </TableColumn>
          <TableColumn v-slot="{ row }" :of="shapes" label="保存后" min-width="190">
            {{ describeEffect(shapeDivisions[row.at]) }}
            <el-button v-if="!shapeDivisions[row.at]" link type="primary" @click="zoneShape = row">添加为开发区</el-button>
          </TableColumn>
        </el-table>
        <RegionMap :region="setting.division ?? ''" :areas="areas" fit-drawn label="边界预览" class="map" />
      </div>
      <p v-if="count && unborderedParts.length" class="hint">保存后仍无边界：{{ unborderedParts.map(one => one.name).join('、') }}。</p>
    </template>
    <p class="acts">
      <el-button v-if="preview.data.value" type="primary" :disabled="!canSave" :loading="saving" @click="save">保存 {{ count }} 个区域的边界</el-button>
      <el-button @click="emit('close')">取消</el-button>
      <span v-if="preview.data.value?.asksDatum" class="note caution">请先选择边界文件来源。</span>
    </p>
    <ZoneForm v-if="zoneShape" open :home="setting.division ?? ''" :name="zoneShape.name" @saved="onZoneAdded" @update:open="zoneShape = undefined" />
  </section>
</template>

<style scoped>
.datum { padding: var(--gap-2) var(--gap-3); border-radius: var(--radius); background: var(--accent-soft); }
.datum .el-radio-group { display: flex; }
.both { display: grid; grid-template-columns: repeat(2, minmax(0, 1fr)); gap: var(--gap-4); align-items: start; }
.map { height: 420px; }
.acts .note { margin-left: var(--gap-3); }
@media (max-width: 1000px) { .both { grid-template-columns: minmax(0, 1fr); } }
</style>
