<script setup lang="ts">
import { computed } from 'vue'
import { plainText } from '@/ui/format'
import type { Content } from './ruleContent'

/** Displays part of a law file in readable form: similar items in a table, different ones below each other. */
const props = defineProps<{ value: Content }>()

const partsOf = (value: Content) => (typeof value === 'string' || Array.isArray(value) ? undefined : value.parts)
const holdsTable = (value: Content): boolean => Array.isArray(value) && value.length > 2 && value.some(partsOf)
const isEmpty = (value: Content) => value === '' || value === '无' || (Array.isArray(value) && value.length === 0)
const list = computed(() => (Array.isArray(props.value) ? props.value : undefined))
const rows = computed(() => (list.value?.length && list.value.every(partsOf) ? list.value.map(one => new Map(partsOf(one))) : undefined))
// Items that hold long tables themselves are shown below each other, each with the whole width.
const isStacked = computed(() => rows.value?.some(row => [...row.values()].some(holdsTable)))
// Columns that no row fills are left out.
const columns = computed(() => [...new Set(rows.value?.flatMap(row => [...row].filter(([, cell]) => !isEmpty(cell)).map(([name]) => name)))])
</script>

<template>
  <template v-if="typeof value === 'string'">{{ plainText(value) }}</template>
  <template v-else-if="isStacked"><div v-for="(one, at) in list" :key="at" class="stacked"><RuleValue :value="one" /></div></template>
  <div v-else-if="rows" class="wide rolls" tabindex="0" role="group" aria-label="表格，可左右滚动">
    <table>
      <thead><tr><th v-for="name in columns" :key="name" scope="col">{{ name }}</th></tr></thead>
      <tbody>
        <tr v-for="(row, at) in rows" :key="at"><td v-for="name in columns" :key="name"><RuleValue :value="row.get(name) ?? ''" /></td></tr>
      </tbody>
    </table>
  </div>
  <template v-else-if="list">
    <template v-for="(one, at) in list" :key="at">{{ at ? '、' : '' }}<RuleValue :value="one" /></template>{{ list.length ? '' : '无' }}
  </template>
  <dl v-else>
    <div v-for="([name, part], at) in partsOf(value)" :key="at"><dt>{{ name }}</dt><dd><RuleValue :value="part" /></dd></div>
  </dl>
</template>

<style scoped>
.stacked + .stacked { margin-top: var(--gap-3); padding-top: var(--gap-3); border-top: 1px solid var(--line); }
table { width: 100%; font-size: 13px; }
th { background: #f0f4f2; color: var(--ink-2); text-align: left; white-space: nowrap; }
th, td { padding: 5px 8px; border: 1px solid var(--line); vertical-align: top; }
td { min-width: 56px; overflow-wrap: anywhere; }
dl > div { display: grid; grid-template-columns: minmax(112px, max-content) minmax(0, 1fr); gap: var(--gap-1) var(--gap-3); padding: 3px 0; }
dd { min-width: 0; }
</style>
