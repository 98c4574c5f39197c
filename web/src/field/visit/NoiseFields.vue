<script setup lang="ts">
import { computed } from 'vue'
import { numberOf, type Noise } from '../notebook/gauge'
import { pack } from '../tasks/pack'
import Entry from '../ui/Entry.vue'

/** What the judgement of a noise level needs besides the level: the zone, the calibration, the background and the weather. */
const props = defineProps<{ noise: Noise, change: (to: Partial<Noise>) => Promise<unknown> }>()
const zones = computed(() => pack.value?.sampling?.noiseZones ?? [])
const fieldPairs = [
  [['calibratedBefore', '测前校准，dB'], ['calibratedAfter', '测后校准，dB']], [['background', '背景值，dB(A)'], ['windSpeed', '风速，m/s']],
] as const

function chooseZone(event: Event) {
  const chosen = zones.value[(event.target as HTMLSelectElement).selectedIndex - 1]
  return props.change({ standard: chosen?.standard ?? null, zone: chosen?.zone ?? null })
}
</script>

<template>
  <label v-if="zones.length" class="field">
    执行标准和声环境功能区
    <select @change="chooseZone">
      <option>重新选择</option>
      <option v-for="one in zones" :key="one.standard + one.zone" :selected="one.standard === noise.standard && one.zone === noise.zone">
        {{ one.zone }}，{{ one.title }}
      </option>
    </select>
  </label>
  <div v-for="(pair, at) in fieldPairs" :key="at" class="pair">
    <Entry v-for="[field, label] in pair" :key="field" :label="label" mode="decimal" :value="noise[field]?.toString()"
      :save="typed => change({ [field]: numberOf(typed) ?? null })" />
  </div>
  <Entry label="最大声级，dB(A)" mode="decimal" placeholder="夜间测量时填写" :value="noise.peak?.toString()"
    :save="typed => change({ peak: numberOf(typed) ?? null })" />
  <div class="chips">
    <button v-if="noise.peak" type="button" class="chip" :aria-pressed="!!noise.frequentPeaks"
      @click="change({ frequentPeaks: !noise.frequentPeaks || null })">是频发噪声</button>
    <button type="button" class="chip" :aria-pressed="!!noise.precipitation" @click="change({ precipitation: !noise.precipitation })">有雨雪或者雷电</button>
  </div>
</template>
