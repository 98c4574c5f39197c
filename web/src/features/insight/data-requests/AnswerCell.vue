<script setup lang="ts">
import type { Schemas } from '@/api/served'
import { numberText, plainText } from '@/ui/format'
import { countText } from './canvass'

/** One answer. A number that the program counted opens its rows; a corrected number is shown with the program's count beside it. */
defineProps<{ cell: Schemas['CanvassCell'] }>()
</script>

<template>
  <template v-if="cell.text">{{ plainText(cell.text) }}</template>
  <RouterLink v-else-if="cell.counted && !cell.reason && cell.value !== null" :to="cell.counted.path">{{ numberText(cell.value) }}</RouterLink>
  <template v-else-if="cell.value !== null">{{ numberText(cell.value) }}</template>
  <span v-else class="hint">{{ cell.counted && !cell.reason ? '无数据' : '未填' }}</span>
  <small v-if="cell.counted && cell.reason">
    更正，系统为 <RouterLink :to="cell.counted.path">{{ countText(cell.counted.value) }}</RouterLink>：{{ plainText(cell.reason) }}
  </small>
</template>

<style scoped>
small { display: block; color: var(--near-text); font-size: 12px; white-space: normal; }
</style>
