<script setup lang="ts">
import type { ReadingProgress } from './readDocument'

defineProps<{ progress?: ReadingProgress, fault: string }>()
const emit = defineEmits<{ cancel: [] }>()
</script>

<template>
  <span v-if="progress" class="muted" role="status">
    <progress :value="progress.share" max="1" aria-label="识别进度" /> {{ progress.text }}
    <button type="button" @click="emit('cancel')">停止识别</button>
  </span>
  <span v-else-if="fault" class="fault" role="alert">{{ fault }}</span>
</template>

<style scoped>
progress { accent-color: var(--accent); }
button { padding: 4px; border: 0; background: none; color: var(--accent); font: inherit; cursor: pointer; }
.fault { color: var(--overdue-text, var(--bad)); }
</style>
