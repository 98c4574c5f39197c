<script setup lang="ts">
import type { Schemas } from '@/api/served'
import { plainText } from '@/ui/format'

/** The calculation of a fine row by row, as the annex of notice and decision has it. */
defineProps<{ steps: readonly Schemas['FineStep'][] }>()
</script>

<template>
  <table class="steps">
    <thead><tr><th>步骤</th><th>本案情况和算式</th><th class="value">数值（金额：元）</th></tr></thead>
    <tbody>
      <tr v-for="(step, at) in steps" :key="at">
        <th scope="row" :class="{ factor: step.factorId }">{{ plainText(step.name) }}</th>
        <td>{{ plainText(step.inCase) }}</td>
        <td class="value">{{ plainText(step.value) }}</td>
      </tr>
    </tbody>
  </table>
</template>

<style scoped>
.steps { width: 100%; margin-top: var(--gap-1); font-size: 13px; }
th, td { padding: 4px var(--gap-2) 4px 0; font-weight: 400; text-align: left; vertical-align: top; overflow-wrap: break-word; }
thead th, td, .factor { color: var(--ink-2); } tbody tr { border-top: 1px solid var(--line); } tbody th { width: 28%; } .factor { padding-left: var(--gap-3); }
.value { width: 24%; padding-right: 0; text-align: right; font-variant-numeric: tabular-nums; } td.value { color: inherit; }
tbody tr:last-child > * { font-weight: 600; }
</style>
