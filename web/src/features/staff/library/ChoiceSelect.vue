<script setup lang="ts">
import type { Choices } from './choices'
import { optionsOf } from '@/ui/tone'

/** A list filter that selects one of many choices, searchable by typing. */
defineProps<{ label: string, choices: Choices }>()
const value = defineModel<string>()
</script>

<template>
  <el-select v-model="value" clearable filterable :placeholder="label" :aria-label="label" :options="optionsOf(choices)" />
</template>
