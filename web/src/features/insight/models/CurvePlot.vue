<script setup lang="ts">
import { computed } from 'vue'

/** Plots counts against a setting from 0 to 1. A click chooses the setting; keyboard users use the slider beside the plot. */
const props = defineProps<{
  label: string
  axis: string
  steps: number[]
  lines: { name: string, colour: string, values: number[], dashed?: boolean }[]
  /** The rule's current setting (present) and the setting being tried (chosen). */
  present: number
  chosen: number
}>()
defineEmits<{ choose: [at: number] }>()

const [left, right, top, bottom] = [40, 540, 22, 178]
const tickStep = computed(() => Math.ceil(Math.max(1, ...props.lines.flatMap(line => line.values)) / 4))
const x = (at: number) => left + at * (right - left)
const y = (count: number) => bottom - count / (4 * tickStep.value) * (bottom - top)
</script>

<template>
  <figure>
    <figcaption class="in-row-wide muted small-text">
      <b>{{ label }}</b>
      <span v-for="line in lines" :key="line.name"><i :style="{ borderTop: `2px ${line.dashed ? 'dashed' : 'solid'} ${line.colour}` }" />{{ line.name }}</span>
    </figcaption>
    <svg viewBox="0 0 556 216" role="img" :aria-label="`${label}随${axis}变化的曲线`">
      <g v-for="tick in [0, 1, 2, 3, 4]" :key="tick">
        <line :x1="left" :x2="right" :y1="y(tick * tickStep)" :y2="y(tick * tickStep)" class="grid" />
        <text :x="left - 8" :y="y(tick * tickStep) + 4" text-anchor="end">{{ tick * tickStep }}</text>
      </g>
      <text v-for="at in [0, 0.2, 0.4, 0.6, 0.8, 1]" :key="at" :x="x(at)" :y="bottom + 17" text-anchor="middle">{{ at }}</text>
      <text :x="x(0.5)" :y="bottom + 35" text-anchor="middle">{{ axis }}</text>
      <rect :x="x(chosen) - 9" :y="top" width="18" :height="bottom - top" class="chosen" />
      <line :x1="x(present)" :x2="x(present)" :y1="top - 4" :y2="bottom" class="present" />
      <text :x="x(present)" :y="top - 8" text-anchor="middle">现行</text>
      <polyline v-for="line in lines" :key="line.name" :points="steps.map((at, step) => `${x(at)},${y(line.values[step]!)}`).join(' ')"
        :stroke="line.colour" :stroke-dasharray="line.dashed ? '5 4' : undefined" />
      <rect v-for="(at, step) in steps" :key="at" :x="x(at) - 12.5" :y="top" width="25" :height="bottom - top" class="step" @click="$emit('choose', at)">
        <title>{{ axis }} {{ at }}：{{ lines.map(line => `${line.name} ${line.values[step]} 条`).join('，') }}</title>
      </rect>
    </svg>
  </figure>
</template>

<style scoped>
figure { min-width: 0; }
b { color: var(--ink); }
i { display: inline-block; width: 18px; margin-right: 6px; vertical-align: middle; }
svg { display: block; width: 100%; } text { fill: var(--ink-3); font-size: 12px; }
.grid { stroke: var(--line); } .present { stroke: var(--ink-2); stroke-dasharray: 2 3; } .chosen { fill: var(--accent); opacity: 0.12; }
polyline { fill: none; stroke-width: 2; stroke-linejoin: round; }
.step { fill: var(--ink); opacity: 0; cursor: pointer; } .step:hover { opacity: 0.06; }
</style>
