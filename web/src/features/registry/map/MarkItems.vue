<script setup lang="ts">
import StateTag from '@/ui/StateTag.vue'
import { plainText } from '@/ui/format'
import type { MarkItem } from './marks'

/** Lists the entities at one place, each with a link to its page. */
defineProps<{ items: readonly MarkItem[] }>()
</script>

<template>
  <ul class="unmarked">
    <li v-for="item in items" :key="item.path">
      <RouterLink :to="item.path">{{ plainText(item.title) }}</RouterLink>
      <span class="hint">{{ item.kind }}</span> <StateTag :word="item.word" :tone="item.tone" />
    </li>
  </ul>
</template>

<style scoped>
li { display: flex; flex-wrap: wrap; gap: 4px var(--gap-2); padding: var(--gap-2) 0; border-bottom: 1px solid var(--line); }
a { flex-basis: 100%; overflow-wrap: anywhere; }
</style>
