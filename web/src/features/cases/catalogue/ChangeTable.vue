<script setup lang="ts">
import type { Schemas } from '@/api/served'
import StateTag from '@/ui/StateTag.vue'
import { plainText } from '@/ui/format'

/** Old beside new, only where they differ. */
defineProps<{ changes: readonly Schemas['CauseChange'][], before: string, after: string }>()
</script>

<template>
  <p v-if="!changes.length" class="hint">暂无改动。</p>
  <table v-else class="ruled">
    <thead><tr><th>内容</th><th>{{ before }}</th><th>{{ after }}</th></tr></thead>
    <tbody>
      <template v-for="(one, at) in changes" :key="at">
        <tr v-if="one.where !== (changes[at - 1]?.where ?? '')"><th colspan="3" class="where">{{ plainText(one.where || '整个案由') }}</th></tr>
        <tr>
          <th scope="row">{{ one.what }} <StateTag v-if="one.fresh" word="退回后改" tone="near" /></th>
          <td class="hint">{{ plainText(one.before ?? '—') }}</td>
          <td>{{ plainText(one.after ?? '删去') }}</td>
        </tr>
      </template>
    </tbody>
  </table>
</template>

<style scoped>
table { table-layout: fixed; }
th, td { overflow-wrap: anywhere; }
th { color: var(--ink-2); }
thead th:first-child { width: 24%; }
.where { background: var(--page); color: var(--ink); font-weight: 600; }
</style>
