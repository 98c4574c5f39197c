<script setup lang="ts">
import { computed } from 'vue'
import type { Schemas } from '@/api/served'
import FigureLink from '@/ui/FigureLink.vue'
import { plainText } from '@/ui/format'

export interface Bar {
  name: string
  /** Text shown below the name. */
  about?: string
  /** Null means no data. A negative value draws the bar to the left. */
  value: number | null
  /** The value of a paler bar behind the main bar. */
  behind?: number | null
  /** The value in words. */
  text?: string
  /** Counts shown beside the bar. Each count opens the rows that it counts. */
  figures: readonly Schemas['Figure'][]
}

/** A chart of bars that reads as a table too. */
const props = defineProps<{ bars: readonly Bar[], label: string, /** Heads of the value, where it is said, and of the figures. */ heads: readonly string[] }>()
const barValues = computed(() => props.bars.flatMap(bar => [bar.value ?? 0, bar.behind ?? 0]))
const minValue = computed(() => Math.min(0, ...barValues.value))
const span = computed(() => Math.max(0, ...barValues.value) - minValue.value || 1)
const barStyle = (value: number) => ({ left: `${100 * (Math.min(0, value) - minValue.value) / span.value}%`, width: `${100 * Math.abs(value) / span.value}%` })
</script>

<template>
  <table :aria-label="label">
    <thead><tr><td colspan="2" /><th v-for="head in heads" :key="head" scope="col">{{ head }}</th></tr></thead>
    <tbody>
      <tr v-for="bar in bars" :key="bar.name">
        <th scope="row">{{ plainText(bar.name) }}<small v-if="bar.about" :title="bar.about">{{ bar.about }}</small></th>
        <td class="plot" aria-hidden="true">
          <div><i v-if="bar.behind" class="behind" :style="barStyle(bar.behind)" /><i v-if="bar.value" :style="barStyle(bar.value)" /></div>
        </td>
        <td v-if="bar.text !== undefined">{{ bar.value === null ? '无数据' : bar.text }}</td>
        <td v-for="figure in bar.figures" :key="figure.title"><FigureLink :figure="figure" /></td>
      </tr>
    </tbody>
  </table>
</template>

<style scoped>
table { width: 100%; font-size: 13px; }
thead th { color: var(--ink-2); font-size: 12px; font-weight: 400; text-align: right; white-space: nowrap; padding-left: var(--gap-3); }
tbody th { width: 1%; padding: 3px var(--gap-3) 3px 0; font-weight: 400; text-align: left; white-space: nowrap; }
small { display: block; max-width: 240px; overflow: hidden; color: var(--ink-3); font-size: 12px; text-overflow: ellipsis; }
tbody td { width: 1%; padding-left: var(--gap-3); font-variant-numeric: tabular-nums; text-align: right; white-space: nowrap; }
tbody .plot { width: auto; padding: 0; } .plot div { position: relative; min-width: 60px; height: 12px; background: var(--page); }
i { position: absolute; top: 0; bottom: 0; background: var(--series-1); } i.behind { background: #bcd4ce; }
</style>
