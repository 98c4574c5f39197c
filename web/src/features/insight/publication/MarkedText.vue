<script setup lang="ts">
import { computed } from 'vue'
import { plainText } from '@/ui/format'
import type { MaskHit } from './publication'

/** A text with its hidden and doubtful words marked. The side `before` shows the original words and `after` shows their replacements. */
const props = defineProps<{ text: string, hits: readonly MaskHit[], side: 'before' | 'after' }>()
const parts = computed(() => {
  const segments: { text: string, look?: string, why?: string }[] = []
  let at = 0
  for (const hit of [...props.hits].sort((a, b) => a.start - b.start)) {
    if (hit.start > at) segments.push({ text: props.text.slice(at, hit.start) })
    const original = props.text.slice(hit.start, hit.start + hit.length)
    const look = hit.doubt && !hit.decided ? 'doubt' : hit.by === original ? 'stays' : 'hidden'
    segments.push({ text: props.side === 'before' ? original : hit.by, look, why: hit.doubt ? `${hit.kind}：${hit.doubt}` : hit.kind })
    at = hit.start + hit.length
  }
  if (at < props.text.length) segments.push({ text: props.text.slice(at) })
  return segments
})
</script>

<template><span>
  <template v-for="(part, at) in parts" :key="at">
    <mark v-if="part.look" :title="part.why" :class="[side, part.look]">{{ plainText(part.text) }}</mark>
    <template v-else>{{ plainText(part.text) }}</template>
  </template>
  <span v-if="!text" class="hint">无</span>
</span></template>

<style scoped>
mark { padding: 0 2px; border-radius: 2px; color: inherit; background: none; }
.before.hidden { background: #f7d9d5; text-decoration: line-through; } .after.hidden { background: #e3f1e8; }
.doubt { background: #fdf0c8; border-bottom: 2px dotted var(--near); } .stays { border-bottom: 1px dotted var(--ink-3); }
</style>
