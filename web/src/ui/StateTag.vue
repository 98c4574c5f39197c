<script setup lang="ts">
import type { Tone } from './tone'

/** Shows a state as a label; the colour only repeats what the label says. */
defineProps<{ word: string, tone?: Tone }>()
</script>

<template>
  <span class="state-tag" :class="tone ?? 'plain'">{{ word }}</span>
</template>

<style scoped>
.state-tag { display: inline-block; padding: 0 7px; border: 1px solid; border-radius: 10px; font-size: 12px; line-height: 18px; white-space: nowrap; }
.plain { color: var(--ink-2); border-color: var(--line); background: var(--page); }
.accent { color: var(--accent); border-color: #bcd4ce; background: var(--accent-soft); }
.good { color: var(--in-time-text); border-color: #b9d9c5; background: #eef7f1; }
.near { color: var(--near-text); border-color: #e6cf94; background: #fdf6e3; }
.bad { color: var(--overdue-text); border-color: #e3b7b1; background: #fbeeec; }
.paused { color: var(--paused-text); border-color: #d3d8d5; background: #f2f4f3; }
.blue { color: #265c94; border-color: #b4cbe3; background: #edf3f9; }
.orange { color: #9a4f06; border-color: #e8c39d; background: #fcf1e6; }
@media print { .state-tag { background: none; } }
</style>
