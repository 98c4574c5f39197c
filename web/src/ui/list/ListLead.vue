<script setup lang="ts">
/** The sentence that answers the question of a page. Further sentences, or the slot, say what to do next. */
defineProps<{ says: string, urgent?: boolean }>()
</script>

<template>
  <p class="list-lead"><b :class="{ urgent }">{{ says.replace(/。.*/, '。') }}</b>{{ says.replace(/^[^。]*。?/, '') }}<slot /></p>
</template>

<style scoped>
.list-lead { margin: 0; padding: var(--gap-3) var(--gap-4); color: var(--ink-2); }
b { margin-right: var(--gap-2); color: var(--ink); font-size: 16px; } .list-lead.bare { padding: var(--gap-2) 0; }
.urgent { color: var(--overdue-text); }
</style>
