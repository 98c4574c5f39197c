<script setup lang="ts">
import type { Schemas } from '@/api/served'

/** Shows how much of the standard equipment an agency has, and links to the lines that make up the sum. */
defineProps<{ sum?: Schemas['SumGapsSum'] | null, filter: string }>()
</script>

<template>
  <span v-if="!sum" class="hint">不适用</span>
  <RouterLink v-else :to="`/equipment-gaps/lines?${filter}&state=required`" class="cover" :title="`标配装备已配 ${sum.covered ?? '未知'} 件，应配 ${sum.need ?? '未知'} 件`">
    <span class="track"><i :style="{ width: `${100 * (sum.covered ?? 0) / (sum.need || 1)}%` }" /></span>
    {{ sum.gap === null ? '未知' : `${sum.unknown ? '至少' : ''}缺 ${sum.gap}` }}
  </RouterLink>
</template>

<style scoped>
.cover { display: flex; align-items: center; gap: var(--gap-2); white-space: nowrap; }
.track { flex: none; width: 48px; background: #e5c37a; }
.track i { display: block; height: 10px; background: var(--series-1); }
</style>
