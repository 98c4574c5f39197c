<script setup lang="ts">
import type { Schemas } from '@/api/served'
import StateTag from '@/ui/StateTag.vue'
import { plainText } from '@/ui/format'

/** The task that was sent to a source, and what its officers found. */
defineProps<{ response: Schemas['ResponseStanding'] }>()
</script>

<template>
  <div class="in-row">
    <RouterLink v-if="response.taskId" :to="`/tasks/${response.taskId}`">{{ response.taskNumber }}</RouterLink>
    <RouterLink v-else :to="`/clues/${response.clueId}`">{{ response.clueNumber }}</RouterLink>
    <StateTag :word="response.state" :tone="response.tone" />
    <p v-if="response.findings">{{ plainText(response.findings) }}</p>
  </div>
</template>

<style scoped>
p { flex-basis: 100%; color: var(--ink-2); overflow-wrap: anywhere; }
</style>
