<script setup lang="ts">
import type { CaseFileView } from '../ordinary/case'
import WeighingCard from './WeighingCard.vue'

/** Each violation is weighed by itself. */
defineProps<{ file: CaseFileView }>()
const emit = defineEmits<{ done: [] }>()
</script>

<template>
  <WeighingCard v-for="{ number } in file.violations" :key="number" :file="file" :violation="number" @done="emit('done')" />
</template>
