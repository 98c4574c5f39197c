<script setup lang="ts">
import type { Schemas } from '@/api/served'
import { plainText } from '@/ui/format'

/** The items published or sent out from a case, each with its state. */
defineProps<{ lines: readonly Schemas['PublicityOfCaseLine'][] }>()
</script>

<template>
  <ul class="unmarked">
    <li v-for="(line, at) in lines" :key="at">
      <span class="hint">{{ line.kind }}</span>
      <RouterLink v-if="line.path" :to="line.path">{{ plainText(line.title) }}</RouterLink><span v-else>{{ plainText(line.title) }}</span>
      <span>{{ line.state }}</span>
    </li>
  </ul>
</template>

<style scoped>
li { display: grid; grid-template-columns: 64px minmax(0, 1fr) auto; gap: var(--gap-3); padding: 6px 0; border-bottom: 1px solid var(--line); }
</style>
