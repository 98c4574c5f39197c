<script setup lang="ts">
import { plainText } from '@/ui/format'

/** Rows of text under their headings; on a phone each row is a block with its headings beside it. */
defineProps<{ heads: readonly string[], rows: readonly (readonly (string | number | null | undefined)[])[] }>()
</script>

<template>
  <table>
    <thead><tr><th v-for="head in heads" :key="head" scope="col">{{ head }}</th></tr></thead>
    <tbody>
      <tr v-for="(row, at) in rows" :key="at">
        <td v-for="(cell, place) in row" :key="place" :data-head="heads[place]">{{ cell || cell === 0 ? plainText(String(cell)) : '未登记' }}</td>
      </tr>
    </tbody>
  </table>
</template>

<style scoped>
table { width: 100%; font-size: 15px; } th { text-align: left; color: var(--ink-2); font-weight: 600; white-space: nowrap; }
th, td { padding: 10px 16px 10px 0; border-bottom: 1px solid var(--line); vertical-align: top; } td:first-child { font-weight: 600; }
@media (min-width: 761px) { td:first-child { max-width: 280px; } }
@media (max-width: 760px) {
  thead { display: none; } table, tbody, tr { display: block; } tr { padding: 10px 0; border-bottom: 1px solid var(--line); }
  td { display: flex; gap: var(--gap-3); padding: 2px 0; border: 0; overflow-wrap: anywhere; }
  td + td::before { flex: 0 0 92px; content: attr(data-head); color: var(--ink-2); }
}
</style>
