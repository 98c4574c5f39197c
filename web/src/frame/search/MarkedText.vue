<script setup lang="ts">
import { marked } from '@/ui/marked'
import { plainText } from '@/ui/format'

/** Shows a text with the search words highlighted. */
defineProps<{ text: string, words: readonly string[] }>()
</script>

<template>
  <template v-for="(piece, at) in marked(plainText(text), words)" :key="at">
    <mark v-if="piece.hit" class="found">{{ piece.text }}</mark><template v-else>{{ piece.text }}</template>
  </template>
</template>

<style scoped>
.found { border-radius: 2px; background: #ffe9a8; color: var(--ink); }
</style>
