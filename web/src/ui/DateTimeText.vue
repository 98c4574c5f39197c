<script setup lang="ts">
import { computed } from 'vue'
import { dateText, fullText, isoText, minuteText, shortText, toMillis, type Instant } from './format'

/** An instant in Beijing time: 11月21日 14:05, with the full date on hover; `date` for a day alone. */
const props = withDefaults(defineProps<{
  value?: Instant | null
  form?: 'short' | 'cell' | 'full' | 'date'
  /** Word for an absent time: 未到期, 未记录 … */
  none?: string
}>(), { value: undefined, form: 'short', none: '无' })

const hasValue = computed(() => props.value !== undefined && props.value !== null && !Number.isNaN(toMillis(props.value)))
const forms = { short: shortText, cell: minuteText, full: fullText, date: dateText }
const text = computed(() => forms[props.form](props.value!))
</script>

<template>
  <time v-if="hasValue" :class="{ tight: form === 'cell' }" :datetime="isoText(value!)" :title="`${fullText(value!)}（北京时间）`">{{ text }}</time>
  <span v-else class="hint">{{ none }}</span>
</template>

<style scoped>
time { font-variant-numeric: tabular-nums; white-space: nowrap; }
.tight { letter-spacing: -.45px; word-spacing: 2px; }
</style>
