<script setup lang="ts">
import { computed } from 'vue'
import { readReach, ringSizes, writeReach, type Place } from '@/ui/map/reach'

/** Lets the user search within a ring round a point or a source, or within an area drawn by hand. */
const props = defineProps<{
  /** The position of the chosen source, which is the centre of the first ring. */
  chosen?: Place
}>()
const within = defineModel<string>('within', { required: true })
/** The shape that clicks on the map now define: a ring of this radius needs its centre, an area its corners. */
const waiting = defineModel<number | 'area' | undefined>('waiting', { required: true })

const ring = computed(() => { const reach = readReach(within.value); return reach && 'km' in reach ? reach : undefined })
const activeTool = computed(() => waiting.value ?? ring.value?.km ?? (within.value ? 'area' : undefined))

function chooseRadius(km: number) {
  const middle = ring.value?.middle ?? props.chosen
  if (!middle || waiting.value === km) { waiting.value = waiting.value === km ? undefined : km; return }
  waiting.value = undefined
  within.value = writeReach({ middle, km })
}
function clear() { [waiting.value, within.value] = [undefined, ''] }
</script>

<template>
  <div class="reach" role="group" aria-label="查询范围内污染源">
    <div class="buttons">
      <button v-for="km in ringSizes" :key="km" type="button" :aria-pressed="activeTool === km" @click="chooseRadius(km)">{{ km }} 公里</button>
      <button type="button" :aria-pressed="activeTool === 'area'" @click="waiting = waiting === 'area' ? undefined : 'area'">画区域</button>
    </div>
    <p v-if="waiting === 'area'" class="hint">沿边界逐点点击，双击结束。</p>
    <p v-else-if="waiting" class="hint">点击地图或一家企业作为圆心。</p>
    <p v-else-if="within" class="hint">
      <button v-if="ring" type="button" class="as-link" @click="waiting = ring.km">更换圆心</button>
      <button type="button" class="as-link" @click="clear">清除范围</button>
    </p>
  </div>
</template>

<style scoped>
.buttons { display: flex; }
.buttons button {
  flex: 1; padding: 5px 0; border: 1px solid var(--line); border-left-width: 0; background: var(--surface); color: var(--ink); cursor: pointer;
  white-space: nowrap;
}
.buttons button:first-child { border-left-width: 1px; border-radius: var(--radius) 0 0 var(--radius); }
.buttons button:last-child { border-radius: 0 var(--radius) var(--radius) 0; }
.buttons button:hover { background: var(--page); }
.buttons [aria-pressed=true] { background: var(--accent-soft); color: var(--accent); font-weight: 600; }
.hint { margin: 4px 0 0; }
.hint .as-link { margin-right: var(--gap-3); }
</style>
