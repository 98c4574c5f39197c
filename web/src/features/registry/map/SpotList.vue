<script setup lang="ts">
import type { Schemas } from '@/api/served'
import StateTag from '@/ui/StateTag.vue'
import { plainText } from '@/ui/format'

/** Lists sources beside the map. A click shows the source on the map and in the drawer. */
defineProps<{
  spots: readonly { id: string, name: string, condition: string, conditionTone: Schemas['MapSourcesSpot']['conditionTone'], where: string }[]
}>()
const selected = defineModel<string>('selected', { required: true })
</script>

<template>
  <ol>
    <li v-for="spot in spots" :key="spot.id" :class="{ on: spot.id === selected }">
      <button type="button" @click="selected = spot.id">
        <span class="name">{{ plainText(spot.name) }}</span>
        <span class="where">{{ spot.where }}</span>
        <StateTag :word="spot.condition" :tone="spot.conditionTone" />
      </button>
    </li>
  </ol>
</template>

<style scoped>
ol { flex: 1; min-height: 0; overflow-y: auto; list-style: none; margin: 0; padding: 0; }
/* Of hundreds of rows a dozen are seen: the others are laid out when they come. */
li { content-visibility: auto; contain-intrinsic-size: 0 54px; }
button:focus-visible { outline-offset: -2px; }
button {
  display: grid; grid-template-columns: 1fr auto; align-items: center; gap: 0 var(--gap-2); width: 100%; padding: 6px 4px;
  border: 0; border-bottom: 1px solid var(--line); background: none; cursor: pointer; text-align: left;
  color: var(--ink);
}
.on button, button:hover { background: var(--accent-soft); }
.name { grid-column: 1 / -1; overflow-wrap: anywhere; }
.where { color: var(--ink-2); font-size: 12px; }
@media (max-width: 1000px) { ol { max-height: 50vh; } }
</style>
