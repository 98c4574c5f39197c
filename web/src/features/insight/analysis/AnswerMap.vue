<script setup lang="ts">
import { computed } from 'vue'
import { useRouter } from 'vue-router'
import CellLink from '@/features/insight/counting/CellLink.vue'
import AreaShades from '@/features/platform/overview/AreaShades.vue'
import type { Analysed } from './question'

/** Map and bars share one shade, so no legend is needed. An area without data stays grey. */
const props = defineProps<{ answer: Analysed }>()
const router = useRouter()
const areas = computed(() => {
  const { categories, totals } = props.answer.plot
  const maxValue = Math.max(0, ...totals.map(cell => cell.value ?? 0)) || 1
  return categories.map((member, at) => {
    const cell = totals[at]!
    const part = Math.max(0, cell.value ?? 0) / maxValue
    const mix = (light: number, dark: number) => Math.round(light + (dark - light) * part)
    return { ...member, cell, part, shade: cell.value === null ? '#e4e4e4' : `rgb(${mix(216, 42)} ${mix(230, 116)} ${mix(224, 97)})` }
  })
})
function openArea(code: string) {
  const cell = areas.value.find(one => one.key === code)?.cell
  if (cell?.rows) void router.push(cell.path)
}
</script>

<template>
  <div class="both">
    <div class="map">
      <AreaShades :region="answer.area" :shades="Object.fromEntries(areas.map(one => [one.key, one.shade]))" :aria-label="`${answer.title}，边界仅作示意`"
        @pick="openArea" />
    </div>
    <ol :aria-label="answer.title" tabindex="0">
      <li v-for="one in areas" :key="one.key">
        <span>{{ one.name }}</span>
        <span><i :style="{ width: `${one.part * 100}%`, background: one.shade }" /></span>
        <span class="number"><CellLink :cell="one.cell" /></span>
      </li>
    </ol>
  </div>
</template>

<style scoped>
.both { display: flex; flex: 1; gap: var(--gap-4); min-height: 0; }
.map { position: relative; flex: 3; }
.map:empty { display: none; }
.map svg { position: absolute; width: 100%; }
ol { flex: 2; max-height: 100%; margin: auto 0; padding: 0; overflow-y: auto; font-size: 13px; list-style: none; }
li { display: grid; grid-template-columns: 6em 1fr 4.5em; align-items: center; gap: 4px; padding: 3px 0; }
i { display: block; height: 11px; }
</style>
