<script setup lang="ts">
import { computed } from 'vue'
import type { Schemas } from '@/api/served'
import { plainText } from '@/ui/format'
import { yuan } from '../ordinary/case'
import { axisOf, shortYuan } from './axis'

/** Each factor as a line from its mildest to its gravest grade: the longer the line, the more the factor affects the fine. */
const props = defineProps<{ sways: readonly Schemas['Sway'][], now: number }>()
const axis = computed(() => axisOf([props.now, ...props.sways.flatMap(sway => sway.steps.map(step => step.yuan))]))
const rows = computed(() => props.sways.filter(sway => sway.steps.length).map(sway => {
  const amounts = sway.steps.map(step => step.yuan)
  return { ...sway, least: Math.min(...amounts), most: Math.max(...amounts) }
}))
const leftOf = (amount: number) => `${axis.value.at(amount)}%`
</script>

<template>
  <figure class="small-text">
    <figcaption>单个因素变化对罚款的影响 <span class="hint">实心为当前档次，空心为其他档次</span></figcaption>
    <div v-for="row in rows" :key="row.factorId" class="row">
      <span class="name one-line" :title="row.name">{{ plainText(row.name) }}</span>
      <span class="track">
        <i class="now" :style="{ left: leftOf(now) }" />
        <i class="reach" :style="{ left: leftOf(row.least), width: `${axis.at(row.most) - axis.at(row.least)}%` }" />
        <i v-for="step in row.steps" :key="step.optionId" class="step" :class="{ chosen: step.chosen }" :style="{ left: leftOf(step.yuan) }" role="img"
          :title="`${step.text}：${yuan(step.yuan)}`" :aria-label="`${step.text}：${yuan(step.yuan)}`" />
      </span>
      <span class="ends">{{ shortYuan(row.least) }}–{{ shortYuan(row.most) }}</span>
    </div>
    <div class="row" aria-hidden="true">
      <span /><span class="track"><small v-for="mark in axis.marks" :key="mark" :style="{ left: leftOf(mark) }">{{ shortYuan(mark) }}</small></span><span />
    </div>
  </figure>
</template>

<style scoped>
figcaption { margin-bottom: var(--gap-1); font-weight: 600; } figcaption .hint { font-weight: 400; }
.row { display: grid; grid-template-columns: 128px minmax(0, 1fr) 112px; gap: var(--gap-3); align-items: center; }
.ends { text-align: right; color: var(--ink-2); font-variant-numeric: tabular-nums; }
.track { position: relative; height: 24px; } .track > * { position: absolute; }
.now { top: 0; bottom: 0; border-left: 1px dashed var(--ink-3); }
.reach { top: 11px; height: 2px; background: var(--accent); opacity: .4; }
.step { top: 7px; width: 10px; height: 10px; margin-left: -5px; border: 1px solid var(--accent); border-radius: 50%; background: var(--surface); }
.step.chosen { z-index: 1; background: var(--accent); }
small { top: 3px; transform: translateX(-50%); color: var(--ink-2); font-size: 12px; white-space: nowrap; }
</style>
