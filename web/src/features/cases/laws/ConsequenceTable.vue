<script setup lang="ts">
import type { Schemas } from '@/api/served'
import StateTag from '@/ui/StateTag.vue'

/** The consequences other than the fine under each law, and whether they affect this case. */
defineProps<{ rows: readonly Schemas['Consequence'][] }>()
</script>

<template>
  <table v-if="rows.length" class="ruled" aria-label="罚款以外的后果">
    <thead><tr><td /><th scope="col">旧法</th><th scope="col">新法</th><th scope="col">本案</th></tr></thead>
    <tbody>
      <tr v-for="row in rows" :key="row.name">
        <th scope="row">{{ row.name }}</th>
        <td>{{ row.old || '没有' }} <StateTag v-if="row.lighter === 'new'" word="较重" tone="near" /></td>
        <td>{{ row.new || '没有' }} <StateTag v-if="row.lighter === 'old'" word="较重" tone="near" /></td>
        <td class="case">{{ row.inCase }}</td>
      </tr>
    </tbody>
  </table>
  <p v-else class="hint">两个条款均无罚款以外的处罚。</p>
</template>

<style scoped>
thead { background: var(--page); } tbody th { min-width: 7.5em; } .case { min-width: 6em; color: var(--ink-2); }
</style>
