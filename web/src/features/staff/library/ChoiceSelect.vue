<script setup lang="ts">
import type { Choices } from './choices'

/** A list filter that selects one of many choices, searchable by typing. */
defineProps<{ label: string, choices: Choices }>()
const value = defineModel<string>()
</script>

<template>
  <el-select v-model="value" clearable filterable :placeholder="label" :aria-label="label">
    <el-option v-for="(name, key) in choices" :key="key" :value="key" :label="name" />
  </el-select>
</template>
