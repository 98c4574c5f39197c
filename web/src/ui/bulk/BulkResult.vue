<script setup lang="ts">
import { Check, WarningFilled } from '@element-plus/icons-vue'
import type { NotDone } from './offers'

/** Whether the chosen action can be taken on one ticked entity. */
defineProps<{ verdict: NotDone | null | undefined }>()
</script>

<template>
  <span v-if="verdict" class="verdict cannot"><el-icon><WarningFilled /></el-icon>{{ verdict.why }}</span>
  <span v-else-if="verdict === null" class="verdict"><el-icon><Check /></el-icon>可以</span>
</template>

<style scoped>
.verdict .el-icon { margin-right: 4px; vertical-align: -2px; color: var(--in-time-text); }
.cannot, .cannot .el-icon { color: var(--near-text); font-weight: 600; }
</style>
