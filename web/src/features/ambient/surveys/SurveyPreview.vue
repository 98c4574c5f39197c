<script setup lang="ts">
import { computed } from 'vue'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import type { MapLine, MapPoint } from '@/ui/map/points'
import type { Place } from '@/ui/map/reach'
import RegionMap from '@/ui/RegionMap.vue'
import { useLoad, type Load } from '@/ui/useLoad'
import { numberText, plainText, stretchText } from '@/ui/format'
import { optionsOf } from '@/ui/tone'

/** Preview of an instrument's file: the track, the data left out, and the use of each column. */
const props = defineProps<{ load: Load<Schemas['PreviewSurveyView'] | undefined> }>()
const emit = defineEmits<{ choose: [at: number, use: Schemas['TrackUse']] }>()
const bases = useLoad(() => get('/api/base-maps'))
const view = computed(() => props.load.data.value)
const track = computed(() => view.value?.track)
const fault = computed(() => props.load.problem.value?.detail || props.load.problem.value?.title || view.value?.fault)
const lines = computed((): MapLine[] => (track.value ? [{ name: '', corners: track.value.line as Place[], strong: true }] : []))
const ends = computed((): MapPoint[] => [track.value?.line[0], track.value?.line[track.value.line.length - 1]]
  .flatMap((place, at) => (place ? [{ id: String(at), lon: place[0]!, lat: place[1]!, label: at ? '终点' : '起点', tone: 'blue' as const }] : [])))
</script>

<template>
  <section class="read" aria-label="读到的内容" :aria-busy="load.loading.value">
    <p v-if="fault" class="fault box-refused" role="alert">{{ plainText(fault) }}</p>
    <p v-else-if="!view" class="waiting hint">{{ load.loading.value ? '正在读取……' : '上传数据文件后，在此显示轨迹和各列的识别结果，核对后再登记。' }}</p>
    <template v-if="view && track">
      <p><b>{{ numberText(track.metres / 1000, 1) }} 公里，{{ numberText(track.points) }} 个点</b>，{{ stretchText(track.fromAt, track.untilAt) }}</p>
      <RegionMap :region="view.region" :lines="lines" :points="ends" :base="bases.data.value?.[0]" fit-drawn label="待登记的轨迹" class="map" />
      <p v-for="note in track.notes" :key="note" class="note">{{ plainText(note) }}</p>
    </template>
    <div v-if="view" class="columns">
      <div v-for="one in view.columns" :key="one.at" class="column" :class="{ unread: one.use === 'unread' }">
        <b>{{ plainText(one.unit ? `${one.name}（${one.unit}）` : one.name) }}</b>
        <el-select :model-value="one.use" size="small" :aria-label="`“${plainText(one.name)}”读作`"
          @update:model-value="(use: Schemas['TrackUse']) => emit('choose', one.at, use)" :options="optionsOf(words.TrackUse)" />
        <span class="hint">{{ plainText(one.samples.join('、')) || '空' }}</span>
      </div>
    </div>
  </section>
</template>

<style scoped>
.read { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--gap-2); }
.map { height: 320px; }
.waiting { padding: 120px var(--gap-4); border: 1px dashed var(--line); border-radius: var(--radius); text-align: center; }
.note { padding-left: var(--gap-2); border-left: 3px solid #c98a00; }
.columns { display: grid; grid-template-columns: repeat(auto-fill, minmax(170px, 1fr)); gap: var(--gap-2); max-height: 260px; overflow-y: auto; }
.column { display: grid; grid-template-columns: minmax(0, 1fr); gap: 2px; padding: var(--gap-2); border: 1px solid var(--line); border-radius: var(--radius); }
.column b, .column .hint { overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
.unread { background: var(--page); }
</style>
