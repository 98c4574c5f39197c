<script setup lang="ts">
import TickRecord from '@/ui/TickRecord.vue'
import type { CaseFileView } from '../ordinary/case'

/** The ticks of actions on the case itself: its reviews, a deferral, a revocation. Those of a sub-procedure are shown on its page. */
defineProps<{ file: CaseFileView }>()
</script>

<template>
  <TickRecord :id="file.case.id" :version="file.case.version" class="card" />
</template>
