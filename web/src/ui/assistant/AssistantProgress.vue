<script setup lang="ts">
import { computed } from 'vue'
import { plainText } from '@/ui/format'
import type { Asking } from './useAssistant'

/** Shows the progress of a call to the assistant with a cancel button, or the error if the call failed. */
const props = defineProps<{ asking: Asking }>()
const progressText = computed(() => {
  const now = props.asking.progress.value
  return now && `${{ waiting: '正在等待模型', thinking: '模型正在思考', writing: `模型已生成 ${now.letters} 字` }[now.stage]}，已用 ${now.seconds} 秒`
})
</script>

<template>
  <p v-if="progressText" class="hint" role="status">{{ progressText }} <button type="button" class="as-link" aria-label="取消等待"
    @click="asking.cancel()">取消</button></p>
  <p v-else-if="asking.problem.value" class="failed" role="alert">{{ plainText(asking.problem.value.message) }}</p>
</template>

<style scoped>
.failed { color: var(--overdue-text); font-size: 13px; overflow-wrap: anywhere; }
.as-link { margin-left: var(--gap-2); }
</style>
