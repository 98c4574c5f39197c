<script setup lang="ts" generic="Row">
import { computed } from 'vue'
import DateTimeText from '../DateTimeText.vue'
import DeadlineTag from '../DeadlineTag.vue'
import Money from '../Money.vue'
import StateTag from '../StateTag.vue'
import { numberText, plainText } from '../format'
import { valueOf, type Column } from './columns'

const props = defineProps<{ column: Column<Row>, row: Row }>()

const value = computed(() => valueOf(props.column, props.row))
const isAbsent = computed(() => value.value === undefined || value.value === null || value.value === '')
const absentText = computed(() => props.column.none ?? '无')
const instant = computed(() => value.value as string | number | null | undefined)
const state = computed(() => props.column.words?.[String(value.value)] ?? { word: String(value.value), tone: props.column.tone?.(props.row) })
</script>

<template>
  <DeadlineTag v-if="column.kind === 'due' && !(isAbsent && column.none)" :due="instant" :done="column.done?.(row)" dated />
  <span v-else-if="isAbsent" class="hint">{{ absentText }}</span>
  <DateTimeText v-else-if="column.kind === 'time'" :value="instant" />
  <DateTimeText v-else-if="column.kind === 'date' || /^\d{4}-\d\d-\d\d$/.test(String(value))" :value="instant" form="date" />
  <Money v-else-if="column.kind === 'money'" :fen="Number(value)" bare />
  <template v-else-if="column.kind === 'number'">{{ typeof value === 'number' ? numberText(value) : value }}</template>
  <StateTag v-else-if="column.kind === 'state'" :word="state.word" :tone="state.tone" />
  <template v-else>{{ column.words ? state.word : plainText(String(value)) }}</template>
</template>
