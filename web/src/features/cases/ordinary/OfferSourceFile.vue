<script setup lang="ts">
import type { CaseFileView } from './case'
import SourceOffer from './SourceOffer.vue'

/** Offers a source file for the party of a case that is not linked to any. The offer is reloaded when the party changes. */
defineProps<{ file: CaseFileView }>()
const emit = defineEmits<{ done: [] }>()
</script>

<template>
  <SourceOffer v-if="!file.case.enterpriseId" :id="file.case.id" :key="JSON.stringify(file.case.party)" @done="emit('done')" />
</template>
