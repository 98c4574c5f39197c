<script setup lang="ts">
import { ref } from 'vue'
import { get } from '@/api/client'
import type { Answer } from '@/api/served'
import MomentPicker from '@/ui/MomentPicker.vue'
import { perform } from '@/ui/feedback'
import { isoText, plainText } from '@/ui/format'
import { compass, directionsIn } from './wind'

/** 上风向: where the wind came from, chosen by hand or taken from a logger that reports it. */
const wind = defineModel<string>('wind', { required: true })
const from = ref<string | null>(isoText(Date.now() - 3 * 3_600_000))
const until = ref<string | null>(isoText())
const isLookupOpen = ref(false)
const stations = ref<Answer<'/api/readings/winds'>>()

async function loadStations() {
  if (from.value && until.value) stations.value = await perform(() => get('/api/readings/winds', { from: from.value!, until: until.value! }))
}
function applyWinds(hours: readonly { degrees: number }[]) {
  wind.value = hours.map(hour => hour.degrees).join(',')
  isLookupOpen.value = false
}
</script>

<template>
  <div class="wind" role="group" aria-label="上风向">
    <div class="line">
      <el-select :model-value="directionsIn(wind)" multiple collapse-tags clearable placeholder="仅看上风向，选择风向" aria-label="风向"
        @update:model-value="(chosen: number[]) => { wind = chosen.join(',') }">
        <el-option v-for="(word, at) in compass" :key="word" :value="at * 45" :label="`${word}风`" />
      </el-select>
      <button type="button" class="as-link" :aria-expanded="isLookupOpen" @click="isLookupOpen = !isLookupOpen">取监测风向</button>
    </div>
    <div v-if="isLookupOpen" class="stations">
      <label>从 <MomentPicker v-model="from" aria-label="开始时间" /></label>
      <label>到 <MomentPicker v-model="until" aria-label="结束时间" /></label>
      <el-button size="small" @click="loadStations">查询</el-button>
      <p v-if="stations?.length === 0" class="hint">该时段无监测点上报风向，请按当时的风向手工选择。</p>
      <button v-for="station in stations" :key="station.monitorId" type="button" class="as-link" @click="applyWinds(station.hours)">
        {{ plainText(station.enterpriseName) }} {{ plainText(station.name) }}（{{ station.hours.length }} 小时）
      </button>
    </div>
  </div>
</template>

<style scoped>
.line { display: flex; align-items: center; gap: var(--gap-2); }
.line .as-link { white-space: nowrap; font-size: 12px; }
.stations { display: flex; flex-direction: column; align-items: flex-start; gap: 4px; padding-top: 4px; font-size: 12px; }
</style>
