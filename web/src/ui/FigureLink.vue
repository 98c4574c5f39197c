<script setup lang="ts">
import type { Schemas } from '@/api/served'
import { numberText } from './format'

/** A number that links to the rows it counts; its definition is in the tooltip. */
defineProps<{ figure: Schemas['Figure'] }>()
</script>

<template>
  <RouterLink v-if="figure.value" :to="figure.path" :title="figure.definition">{{ numberText(figure.value, 2) }}</RouterLink>
  <span v-else :title="figure.definition">{{ figure.value ?? '无数据' }}</span>
</template>
