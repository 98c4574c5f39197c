<script setup lang="ts">
import { plainText } from '@/ui/format'
import GradeChip from './GradeChip.vue'
import { airWord, figure, type AirPlace } from './quality'

/** A selectable card for one county or station. */
defineProps<{ place: AirPlace, chosen: boolean, note?: string }>()
</script>

<template>
  <button class="outlined" type="button" :aria-pressed="chosen">
    <span class="name one-line">{{ plainText(place.name) }}</span>
    <span class="index"><b>{{ figure(place.now?.air.index) }}</b><GradeChip :grade="place.now?.air.grade" :none="airWord(place)" /></span>
    <small>{{ note ?? (place.now?.air.primary.join('、') || (place.now?.air.grade ? '无首要污染物' : '暂无指数')) }}</small>
  </button>
</template>

<style scoped>
button { display: grid; padding: var(--gap-2) var(--gap-3); color: inherit; text-align: left; cursor: pointer; }
button:hover, button[aria-pressed='true'] { border-color: var(--accent); }
button[aria-pressed='true'] { box-shadow: 0 0 0 1px var(--accent); }
.index { display: flex; align-items: center; justify-content: space-between; gap: 4px; font-size: 12px; }
b { font-size: 24px; line-height: 1.3; }
small { color: var(--ink-2); font-size: 12px; }
</style>
