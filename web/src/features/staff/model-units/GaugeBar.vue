<script setup lang="ts">
import type { SheetLine } from './marks'

/** Compares the value that the program calculates for an item with the value that the item requires. */
defineProps<{ line: SheetLine }>()
</script>

<template>
  <div v-if="line.reading" class="small-text">
    <div v-if="line.reading.percent !== null" class="line">
      <span class="bar" aria-hidden="true">
        <i :class="{ short: line.reading.percent < (line.item.percent ?? 0) }" :style="{ width: `${Math.min(100, line.reading.percent)}%` }" />
        <b :style="{ left: `${line.item.percent}%` }" />
      </span>
      <strong>{{ line.reading.percent }}%</strong>
    </div>
    <RouterLink :to="line.reading.path">{{ line.reading.words }}</RouterLink>
  </div>
  <span v-else class="hint">查阅材料、现场查看</span>
</template>

<style scoped>
.line { display: flex; align-items: center; gap: var(--gap-2); }
.bar { position: relative; flex: 1; height: 8px; background: var(--line); }
i { display: block; height: 100%; background: var(--in-time); } i.short { background: var(--near); }
b { position: absolute; top: -3px; bottom: -3px; width: 2px; margin-left: -1px; background: var(--ink-2); }
strong { width: 3em; font-variant-numeric: tabular-nums; text-align: right; }
</style>
