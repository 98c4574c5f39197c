<script setup lang="ts">
import MatterAdvice from '@/features/staff/experts/MatterAdvice.vue'
import type { CaseFileView } from '../ordinary/case'

defineProps<{ file: CaseFileView }>()
const emit = defineEmits<{ done: [] }>()
</script>

<template>
  <section class="card" aria-label="专家意见">
    <h2 class="gap-below">专家意见</h2>
    <MatterAdvice :matter="file.case.id" @moved="emit('done')" />
  </section>
</template>
