<script setup lang="ts">
import type { Schemas } from '@/api/served'

/** The first rows behind a doubt, and the innocent explanations that the officer has to rule out. */
defineProps<{ details: Schemas['DoubtDetails'] }>()
</script>

<template>
  <span v-for="(row, at) in details.rows" :key="at" class="line">
    <b>{{ row.place }}</b>
    <span>{{ row.cells.join('，') }}</span>
  </span>
  <span v-if="!details.rows.length" class="hint">依据的表格已撤销，各行见线索所附的比对表。</span>
  <span v-else-if="details.rowCount > details.rows.length" class="hint">共 {{ details.rowCount }} 行，其余见比对表。</span>
  <span v-if="details.explanations.length" class="line">
    <b>可能的正常原因</b>
    <span v-for="one in details.explanations" :key="one">{{ one }}</span>
  </span>
</template>

<style scoped>
.line { display: grid; margin-top: 8px; padding-left: 10px; border-left: 3px solid var(--line); font-size: 15px; overflow-wrap: anywhere; }
</style>
