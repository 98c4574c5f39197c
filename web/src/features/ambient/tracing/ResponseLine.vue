<script setup lang="ts">
import type { Schemas } from '@/api/served'
import StateTag from '@/ui/StateTag.vue'
import { plainText } from '@/ui/format'

/** The task that was sent to a source, and what its officers found. */
defineProps<{ response: Schemas['ResponseStanding'] }>()
</script>

<template>
  <div class="response">
    <RouterLink v-if="response.taskId" :to="`/tasks/${response.taskId}`">{{ response.taskNumber }}</RouterLink>
    <RouterLink v-else :to="`/clues/${response.clueId}`">{{ response.clueNumber }}</RouterLink>
    <StateTag :word="response.state" :tone="response.tone" />
    <p v-if="response.findings">{{ plainText(response.findings) }}</p>
  </div>
</template>

<style scoped>
.response { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-1) var(--gap-2); }
p { flex-basis: 100%; color: var(--ink-2); overflow-wrap: anywhere; }
</style>
