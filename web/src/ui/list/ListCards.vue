<script setup lang="ts" generic="Row extends object">
import { headOf, type Column } from './columns'
import { stepOf } from './declared'
import RowStep from './RowStep.vue'

/** The rows of a list on a phone, where a table would show only a few characters of each. */
defineProps<{ rows: Row[], columns: Column<Row>[], showsSteps: boolean, urgentPath?: string, classOf: (row: Row) => string }>()
defineEmits<{ open: [row: Row] }>()
defineSlots<{ default: (props: { column: Column<Row>, row: Row }) => unknown, actions?: (props: { row: Row }) => unknown }>()
const MOST_COLUMNS = 6
</script>

<template>
  <ul class="cards">
    <li v-for="(row, at) in rows" :key="at" :class="classOf(row)" @click="$emit('open', row)">
      <div class="first"><slot :column="columns[0]!" :row="row" /></div>
      <dl>
        <div v-for="column in columns.slice(1, MOST_COLUMNS)" :key="column.key"><dt>{{ headOf(column) }}</dt><dd><slot :column="column" :row="row" /></dd></div>
      </dl>
      <RowStep v-if="showsSteps && stepOf(row)" :step="stepOf(row)" :urgent="stepOf(row)?.path === urgentPath" />
      <slot name="actions" :row="row" />
    </li>
  </ul>
</template>

<style scoped>
.cards { flex: 1; min-height: 0; margin: 0; padding: 0; overflow: auto; list-style: none; }
li { padding: var(--gap-3) var(--gap-4); border-bottom: 1px solid var(--line); }
.first { margin-bottom: 4px; font-size: 15px; font-weight: 600; overflow-wrap: anywhere; }
.first :deep(.as-link) { font-weight: 600; white-space: normal; }
dl { margin: 0; } dl > div { display: flex; gap: var(--gap-3); padding: 1px 0; font-size: 14px; }
dt { flex: none; min-width: 84px; max-width: 45%; color: var(--ink-2); } dd { margin: 0; min-width: 0; overflow-wrap: anywhere; }
</style>
