<script setup lang="ts">
import { computed } from 'vue'
import { numberText } from '@/ui/format'
import { slotTime, slotWords } from './plant'

/** The 288 five-minute means of a day, in six rows of four hours. Shade and shape show each slot's state, and its tooltip shows the value. */
const props = defineProps<{ slots: string, temperatures: readonly (number | null)[], threshold: number }>()
const rows = computed(() => Array.from({ length: 6 }, (_, row) => Array.from({ length: 48 }, (_, column) => row * 48 + column)))
const describeSlot = (at: number) => {
  const celsius = props.temperatures[at] ?? undefined
  return `${slotTime(at)} ${celsius === undefined ? '' : `${numberText(celsius, 1)}℃，`}${slotWords[props.slots[at] ?? 'm']}`
}
const ariaLabel = computed(
  () => `当天288个5分钟均值：低于${props.threshold}℃且计入的${[...props.slots].filter(one => one === 'l').length}个，缺少${[...props.slots].filter(one => one === 'm').length}个`,
)
</script>

<template>
  <div class="strip" role="img" :aria-label="ariaLabel">
    <div v-for="(row, at) in rows" :key="at" class="row">
      <span class="clock">{{ slotTime(at * 48) }}</span>
      <i v-for="slot in row" :key="slot" :class="`s-${slots[slot] === '-' ? 'n' : slots[slot]}`" :title="describeSlot(slot)" />
    </div>
    <p class="hint legend"><i class="s-o" />达到 {{ threshold }}℃ <i class="s-l" />低于 <i class="s-f" />低于，标记内不计 <i class="s-m" />缺少 <i class="s-n" />未到</p>
  </div>
</template>

<style scoped>
.strip { display: flex; flex-direction: column; gap: 2px; }
.row { display: grid; grid-template-columns: 42px repeat(48, minmax(0, 1fr)); gap: 2px; align-items: center; }
.clock { font-size: 12px; color: var(--ink-3); font-variant-numeric: tabular-nums; }
i { display: block; height: 15px; border-radius: 2px; border: 1px solid transparent; }
.s-o { background: #6fb08a; }
.s-l { background: #b3261e; border-color: #7d1510; }
.s-f { background: repeating-linear-gradient(135deg, #e3b7b1 0 3px, #fff 3px 6px); border-color: #d59c95; }
.s-m { background: repeating-linear-gradient(45deg, #cfd7d3 0 2px, #fff 2px 5px); border-color: #cfd7d3; }
.s-n { background: #eef1ef; }
.legend { display: flex; flex-wrap: wrap; gap: 4px; align-items: center; margin: 4px 0 0; font-size: 12px; }
.legend i { width: 14px; height: 12px; margin-left: 10px; }
</style>
