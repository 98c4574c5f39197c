<script setup lang="ts">
import type { Schemas } from '@/api/served'
import { lateText } from '@/features/matters/tracks/outing'
import { plainText, shortText } from '@/ui/format'

/** The messages of a task, with those of the user's own side on the right. The slot takes further lines. */
defineProps<{ messages: readonly Schemas['ReadOutingMessage'][], side: Schemas['OutingSide'] }>()
</script>

<template>
  <ol aria-label="消息">
    <li v-for="one in messages" :key="one.id" :class="{ own: one.side === side }">
      <p class="hint">{{ plainText(one.personName) }} {{ shortText(one.writtenAt) }} {{ lateText(one) }}</p>
      <p class="written">{{ plainText(one.text) }}</p>
    </li>
    <slot />
  </ol>
</template>

<style scoped>
ol { display: flex; flex-direction: column; gap: 10px; }
ol > :deep(li) { align-self: flex-start; max-width: 88%; padding: 8px 12px; border: 1px solid var(--line); border-radius: 10px; background: var(--surface); }
ol > :deep(.own) { align-self: flex-end; background: var(--accent-soft); }
</style>
