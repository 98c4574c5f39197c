<script setup lang="ts">
import type { Schemas } from '@/api/served'
import StateTag from '@/ui/StateTag.vue'
import { plainText, shortText, sizeText, spanText } from '@/ui/format'

/** Shows each restore drill as a bar: its duration as a share of the target time. */
defineProps<{ drills: Schemas['BackupEndpointsDrillRow'][] }>()

const formatSeconds = (seconds: number) => seconds < 600 ? `${seconds} 秒` : spanText(seconds * 1_000)
</script>

<template>
  <ul v-if="drills.length" class="unmarked">
    <li v-for="drill in drills" :key="drill.id">
      <span>{{ shortText(drill.at) }}</span>
      <StateTag :word="drill.fault ? '失败' : '通过'" :tone="drill.fault ? 'bad' : 'good'" />
      <span v-if="drill.fault" class="raw fault">{{ plainText(drill.fault) }}</span>
      <template v-else>
        <span class="goal" aria-hidden="true">
          <i :class="{ slow: drill.seconds > drill.goalSeconds }" :style="{ width: `${Math.min(100, 100 * drill.seconds / drill.goalSeconds)}%` }" />
        </span>
        <span>用时 <b>{{ formatSeconds(drill.seconds) }}</b>，目标 {{ formatSeconds(drill.goalSeconds) }}</span>
        <span class="hint">{{ sizeText(drill.bytes ?? 0) }} · 存证 {{ drill.entries }} 条 · {{ plainText(drill.madeBy) }}</span>
      </template>
    </li>
  </ul>
  <p v-else class="none">尚未演练。</p>
</template>

<style scoped>
li, .none { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-1) var(--gap-3); margin-top: var(--gap-2); }
.goal { width: 240px; height: 12px; border-right: 2px solid var(--ink-2); background: var(--line); }
i { display: block; min-width: 2px; height: 100%; background: var(--in-time); } i.slow { background: var(--near); }
.fault { flex: 1; color: var(--overdue-text); overflow-wrap: anywhere; }
</style>
