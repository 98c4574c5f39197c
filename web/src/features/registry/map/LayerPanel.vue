<script setup lang="ts">
import { computed } from 'vue'
import { useSession } from '@/frame/session'
import StateTag from '@/ui/StateTag.vue'
import type { BaseMap } from '@/ui/map/base'
import type { Tone } from '@/ui/tone'
import { layers as known } from './marks'

/** Chooses what the map shows: sources by their condition, and the layers over them. */
const props = defineProps<{
  conditions: readonly { word: string, tone: Tone, count: number }[]
  /** Note beside the name of an active layer: its number of items, and how many have no location. */
  notes: Readonly<Record<string, string>>
  /** Tile services of the bureau's settings. */
  bases: readonly BaseMap[]
}>()
/** Both models are comma-separated: condition words here, layer keys below. No condition means all. */
const condition = defineModel<string>('condition', { required: true })
const activeLayers = defineModel<string>('layers', { required: true })
/** Number of a base map; empty for the borders alone. */
const base = defineModel<string>('base', { required: true })
const session = useSession()

const offeredLayers = computed(() => [...known,
  { key: 'water-zones', word: '水源保护区', duty: 'readSources' }, { key: 'noise-zones', word: '声环境功能区', duty: 'readSources' },
  { key: 'grids', word: '网格', duty: 'readClues' },
  { key: 'rivers', word: '河流', duty: 'readSources' }].filter(layer => session.may(layer.duty)))
const has = (list: string, key: string) => list.split(',').includes(key)
function toggleKey(list: string, key: string) {
  const others = list.split(',').filter(one => one !== '' && one !== key)
  return (has(list, key) ? others : [...others, key]).join(',')
}
const isWideScreen = window.innerWidth > 1000
</script>

<template>
  <details class="panel" :open="isWideScreen">
    <summary>图层</summary>
    <ul aria-label="污染源状况">
      <li v-for="one in props.conditions" :key="one.word">
        <button type="button" :aria-pressed="has(condition, one.word)" :class="{ off: condition !== '' && !has(condition, one.word) }"
          @click="condition = toggleKey(condition, one.word)">
          <StateTag :word="one.word" :tone="one.tone" /> {{ one.count }}
        </button>
      </li>
    </ul>
    <ul aria-label="图层">
      <li v-for="layer in offeredLayers" :key="layer.key">
        <label><input type="checkbox" :checked="has(activeLayers, layer.key)"
          @change="activeLayers = toggleKey(activeLayers, layer.key)"> {{ layer.word }}</label>
        <span v-if="has(activeLayers, layer.key)" class="hint">{{ notes[layer.key] }}</span>
      </li>
    </ul>
    <ul v-if="bases.length" aria-label="底图">
      <li v-for="one in [{ number: '', name: '不用底图' }, ...bases]" :key="one.number">
        <label><input v-model="base" type="radio" name="base-map" :value="String(one.number)"> {{ one.name }}</label>
      </li>
    </ul>
  </details>
</template>

<style scoped>
.panel {
  position: absolute; left: 10px; top: 10px; max-height: calc(100% - 50px); overflow-y: auto; padding: 6px 10px; background: rgb(255 255 255 / 94%);
  border-radius: var(--radius); box-shadow: var(--float); font-size: 12px;
}
summary { font-weight: 600; }
ul { list-style: none; margin: 0; padding: 4px 0; }
ul + ul { border-top: 1px solid var(--line); }
li { display: flex; align-items: center; gap: 6px; min-height: 24px; }
button { padding: 2px 0; border: 0; background: none; color: var(--ink); cursor: pointer; }
.off { opacity: .45; }
label { display: flex; align-items: center; gap: 5px; cursor: pointer; }
input { margin: 0; }
</style>
