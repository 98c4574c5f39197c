<script setup lang="ts">
import { computed } from 'vue'
import { numberText } from '@/ui/format'
import { rangeText } from '../ordinary/range'
import { scaleOf, shortYuan, type Side } from './laws'

/** Both ranges of fines on one scale, each with this case's fine under that law. */
const props = defineProps<{ sides: readonly Side[], counted?: number | null }>()
const scale = computed(() => scaleOf(props.sides))
const unit = computed(() => (scale.value.end >= 50_000 ? 10_000 : 1))
const toPercent = (yuan: number) => Math.min(100, yuan / scale.value.end * 100)
const barStyle = ({ min, max }: NonNullable<Side['range']>) => ({ left: `${toPercent(min)}%`, width: `${toPercent(max ?? scale.value.end) - toPercent(min)}%` })
</script>

<template>
  <div class="scale">
    <template v-for="{ word, basis, range, fine, applies } in sides" :key="word">
      <p class="name"><small>{{ word }} · {{ rangeText(basis, counted) }}</small><b>{{ basis.penaltyLaw }}</b></p>
      <div class="track" :class="{ applies }" role="img" :aria-label="`${word}${rangeText(basis, counted)}${fine ? `，本案 ${shortYuan(fine)}` : ''}`">
        <i v-for="mark in scale.marks" :key="mark" :style="{ left: `${toPercent(mark)}%` }" />
        <span v-if="range?.max !== 0 && range" class="bar" :style="barStyle(range)" />
        <b v-if="fine" class="fine" :class="{ late: toPercent(fine) > 70 }" :style="{ left: `${toPercent(fine)}%` }"><span>本案 {{ shortYuan(fine) }}</span></b>
      </div>
    </template>
    <small class="unit">单位：{{ unit > 1 ? '万元' : '元' }}</small>
    <div class="axis" aria-hidden="true">
      <small v-for="mark in scale.marks" :key="mark" :style="{ left: `${toPercent(mark)}%` }">{{ numberText(mark / unit) }}</small>
    </div>
  </div>
</template>

<style scoped>
.scale { display: grid; grid-template-columns: minmax(180px, 30%) minmax(0, 1fr); gap: 0 var(--gap-6); padding-right: var(--gap-4); }
.name { align-self: flex-end; padding-bottom: 6px; font-size: 13px; } .name small { display: block; } small { color: var(--ink-2); font-size: 12px; }
.track { position: relative; height: 62px; color: var(--ink-2); } .track.applies { color: var(--accent); }
i { position: absolute; top: 0; bottom: 0; border-left: 1px solid var(--el-border-color-lighter); }
.bar { position: absolute; bottom: 8px; min-width: 3px; height: 22px; border-radius: 4px; background: currentcolor; opacity: .25; }
.fine { position: absolute; bottom: 4px; height: 30px; margin-left: -2px; border-left: 4px solid; }
.fine span { position: absolute; bottom: 30px; left: -4px; font-size: 15px; white-space: nowrap; } .late span { right: 0; left: auto; }
.axis { position: relative; height: 20px; } .axis small { position: absolute; transform: translateX(-50%); }
@media (max-width: 800px) { .scale { grid-template-columns: minmax(0, 1fr); } .unit { order: 1; } .axis small:nth-child(even) { display: none; } }
</style>
