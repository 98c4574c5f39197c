<script setup lang="ts">
import { computed } from 'vue'
import { dayText, fullText, isoText, shortText, toMillis, type Instant } from './format'

/** An instant in Beijing time: 11月21日 14:05, with the full date on hover; `date` for a day alone. */
const props = withDefaults(defineProps<{
  value?: Instant | null
  form?: 'short' | 'date'
  /** Word for an absent time: 未到期, 未记录 … */
  none?: string
}>(), { value: undefined, form: 'short', none: '无' })

const hasValue = computed(() => props.value !== undefined && props.value !== null && !Number.isNaN(toMillis(props.value)))
const text = computed(() => (props.form === 'date' ? dayText : shortText)(props.value!))
</script>

<template>
  <time v-if="hasValue" :datetime="isoText(value!)" :title="`${fullText(value!)}（北京时间）`">{{ text }}</time>
  <span v-else class="hint">{{ none }}</span>
</template>

<style scoped>
time { font-variant-numeric: tabular-nums; white-space: nowrap; }
</style>
