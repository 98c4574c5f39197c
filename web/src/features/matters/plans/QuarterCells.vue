<script setup lang="ts">
/** Visits made against those planned, one cell for each quarter. */
defineProps<{ planned: readonly number[], done?: readonly number[] }>()
</script>

<template>
  <td v-for="(count, at) in planned" :key="at">
    <span class="bar" aria-hidden="true"><i :style="{ width: `${count ? Math.min(100, (done?.[at] ?? 0) / count * 100) : 0}%` }" /></span>
    {{ done?.[at] ?? '…' }}/{{ count }}
  </td>
</template>

<style scoped>
.bar { display: inline-block; width: 48px; height: 6px; margin-right: 6px; border-radius: 3px; background: var(--line); overflow: hidden; }
.bar i { display: block; height: 100%; background: var(--accent); }
</style>
