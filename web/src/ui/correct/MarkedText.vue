<script setup lang="ts">
import { plainText } from '../format'
import { marked } from './marked'

/** Shows a value, with the parts that differ from `other` in bold. */
defineProps<{ text: string, other: string }>()
</script>

<template>
  <span class="marked written">
    <span v-for="(run, at) in marked(plainText(text), plainText(other))" :key="at" :class="{ differs: run.differs }">{{ run.text }}</span>
  </span>
</template>

<style scoped>
.differs { font-weight: 700; color: var(--marked, inherit); }
</style>
