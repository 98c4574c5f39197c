<script setup lang="ts">
import MarkedText from './MarkedText.vue'

export interface ChangeRow { key: string, label: string, old: string, new?: string }

/** Shows old values beside new values. The slot renders the new value of a row that is still being filled in. */
defineProps<{ rows: readonly ChangeRow[], entered?: string }>()
defineSlots<{ default?: (props: { row: ChangeRow }) => unknown }>()
</script>

<template>
  <table class="changes" :class="{ wide: rows.some(row => row.label.length > 16) }">
    <thead><tr><td /><th scope="col">原来{{ entered ? ` · ${entered}` : '' }}</th><td /><th scope="col">更正为</th></tr></thead>
    <tbody>
      <tr v-for="row in rows" :key="row.label">
        <th scope="row">{{ row.label }}</th>
        <td class="old"><MarkedText :text="row.old" :other="row.key ? row.new ?? row.old : row.old" /></td>
        <td class="arrow" aria-hidden="true">→</td>
        <td class="new">
          <slot v-if="row.key && $slots.default" :row="row" />
          <MarkedText v-else :text="row.new ?? ''" :other="row.key ? row.old : row.new ?? ''" />
        </td>
      </tr>
    </tbody>
  </table>
</template>

<style scoped>
.changes { width: 100%; table-layout: fixed; }
thead { background: var(--page); font-size: 13px; }
thead td:first-child { width: 120px; } .wide thead td:first-child { width: 34%; } thead td:nth-child(3) { width: 34px; }
th { font-weight: 400; color: var(--ink-2); text-align: left; }
th, td { padding: 6px var(--gap-3); } th[scope='row'] { padding-left: var(--gap-4); }
tbody tr { border-top: 1px solid var(--line); }
.old { background: #fdf2f1; --marked: var(--overdue-text); } .new { background: #eff6f3; --marked: var(--accent); }
.arrow { padding: 0; text-align: center; color: var(--ink-3); }
</style>
