<script setup lang="ts">
import { computed } from 'vue'
import type { Schemas } from '@/api/served'

type Conditions = Schemas['NoiseConditions']

/** The standard, zone, calibration, background, peak and weather of a noise level. The slot stands before them. */
const { standards = [] } = defineProps<{ standards?: Schemas['OfferFactorsOffers']['noiseStandards'] }>()
const noise = defineModel<Conditions | null | undefined>()

const figures = [
  ['background', '背景值 dB(A)'], ['calibratedBefore', '测前校准值 dB'], ['calibratedAfter', '测后校准值 dB'], ['windSpeed', '风速 m/s'], ['peak', '夜间最大声级 dB(A)'],
] as const
const zones = computed(() => standards.find(each => each.standardNo === noise.value?.standard)?.zones ?? [])
const change = (changed: Partial<Conditions>) => { noise.value = { precipitation: false, ...noise.value, ...changed } }
</script>

<template>
  <div class="noise">
    <slot />
    <label>执行标准
      <el-select :model-value="noise?.standard ?? ''" @update:model-value="change({ standard: $event, zone: null })">
        <el-option v-for="each in standards" :key="each.standardNo" :value="each.standardNo" :label="`${each.standardNo} ${each.title}`" />
      </el-select>
    </label>
    <label>声环境功能区
      <el-select :model-value="noise?.zone ?? ''" @update:model-value="change({ zone: $event })">
        <el-option v-for="zone in zones" :key="zone.name" :value="zone.name" :label="`${zone.name}：昼间${zone.daytime}，夜间${zone.night}`" />
      </el-select>
    </label>
    <label v-for="[key, label] in figures" :key="key">{{ label }}
      <el-input-number :model-value="noise?.[key] ?? null" :controls="false" :min="0" @update:model-value="change({ [key]: $event })" />
    </label>
    <el-checkbox v-if="noise?.peak" :model-value="!!noise.frequentPeaks" @update:model-value="change({ frequentPeaks: Boolean($event) || null })">
      是频发噪声
    </el-checkbox>
    <el-checkbox :model-value="noise?.precipitation ?? false" @update:model-value="change({ precipitation: Boolean($event) })">
      测量时有雨雪或雷电
    </el-checkbox>
  </div>
</template>

<style scoped>
.noise { display: grid; grid-template-columns: repeat(auto-fill, minmax(200px, 1fr)); gap: var(--gap-2); align-items: end; }
.noise > :deep(label:not(.el-checkbox)) { display: flex; flex-direction: column; gap: 2px; font-size: 13px; color: var(--ink-2); }
.el-input-number { width: 100%; }
</style>
