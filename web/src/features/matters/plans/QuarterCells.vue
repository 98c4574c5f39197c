<script setup lang="ts">
/** Completed visits and visits only dispatched, compared with the plan, in one cell per quarter. */
defineProps<{ planned: readonly number[], made?: { done: readonly number[], sent: readonly number[] } }>()
const widthStyle = (count: number | undefined, of: number) => ({ width: `${Math.min(100, (count ?? 0) / Math.max(1, of) * 100)}%` })
</script>

<template>
  <td v-for="(count, at) in planned" :key="at">
    <span class="bar" aria-hidden="true"><i :style="widthStyle(made?.done[at], count)" /><i class="sent" :style="widthStyle(made?.sent[at], count)" /></span>
    <b>{{ made?.done[at] ?? '…' }}</b> / {{ count }}<span v-if="made?.sent[at]" class="hint"> 待查 {{ made.sent[at] }}</span>
  </td>
</template>

<style scoped>
.bar { display: inline-flex; width: 40px; height: 6px; margin-right: 6px; border-radius: 3px; background: var(--line); overflow: hidden; }
.bar i { flex: none; height: 100%; background: var(--accent); } .bar i.sent { background: #a9c7ea; }
.hint { font-size: 12px; }
</style>
