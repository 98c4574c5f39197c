<script setup lang="ts">
import type { Schemas } from '@/api/served'
import { numberText } from '@/ui/format'

/** A counted number that opens its rows. */
defineProps<{ cell: Schemas['CountedCell'] }>()
</script>

<template>
  <RouterLink v-if="cell.rows > 0 && cell.value !== null" :to="cell.path">{{ numberText(cell.value, 2) }}</RouterLink>
  <span v-else>{{ cell.value ?? '无数据' }}</span>
</template>
