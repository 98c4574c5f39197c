<script setup lang="ts">
import { marked } from '@/ui/marked'
import { unitText } from '@/ui/format'

/** The paragraphs of an article or the lines of a table, with the search words highlighted. */
withDefaults(defineProps<{ paragraphs: readonly string[], words?: readonly string[] }>(), { words: () => [] })
</script>

<template>
  <p v-for="(line, at) in paragraphs" :key="at">
    <component :is="piece.hit ? 'mark' : 'span'" v-for="(piece, place) in marked(unitText(line), words)" :key="place">{{ piece.text }}</component>
  </p>
</template>

<style scoped>
p { line-height: 1.65; }
mark { background: #ffe08a; color: #121916; }
</style>
