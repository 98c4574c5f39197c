<script setup lang="ts">
import type { CaseFileView } from '../ordinary/case'

/** Selects from the evidence of a case that has not been excluded. */
defineProps<{ file: CaseFileView, label: string }>()
const ids = defineModel<string[] | undefined>({ required: true })
</script>

<template>
  <el-select v-model="ids" multiple collapse-tags placeholder="选定证据" :aria-label="label">
    <el-option v-for="{ evidence } in file.evidence.filter(one => !one.excluded)" :key="evidence.id" :value="evidence.id" :label="evidence.name" />
  </el-select>
</template>
