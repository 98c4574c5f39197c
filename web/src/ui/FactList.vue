<script setup lang="ts">
import { computed } from 'vue'
import { factText, plainText } from './format'

/** A label, its text, and the page to which the text leads. */
export type Fact = readonly [label: string, text: string | number | false | null | undefined, path?: string]

/** The facts of a file. What is not known is left out. */
const props = defineProps<{ facts: readonly Fact[] }>()
const known = computed(() => props.facts.flatMap(([label, fact, path]) => (fact || fact === 0 ? [{ label, path, text: plainText(factText(fact)) }] : [])))
</script>

<template>
  <dl class="file-facts">
    <div v-for="{ label, text, path } in known" :key="label" :class="{ wide: text.length > 14, whole: text.length > 32 }">
      <dt>{{ label }}</dt><dd><RouterLink v-if="path" :to="path">{{ text }}</RouterLink><template v-else>{{ text }}</template></dd>
    </div>
  </dl>
</template>

<style scoped>
.file-facts { display: grid; grid-template-columns: repeat(4, minmax(0, 1fr)); gap: var(--gap-3) var(--gap-4); margin: 0; }
.file-facts:not(:last-child):not(:empty) { margin-bottom: var(--gap-3); }
.wide { grid-column: span 2; } .whole { grid-column: 1 / -1; }
dt { color: var(--ink-2); font-size: 12px; } dd { margin: 0; white-space: pre-wrap; overflow-wrap: anywhere; }
@media (max-width: 700px) { .file-facts { grid-template-columns: repeat(2, minmax(0, 1fr)); } }
</style>
