<script setup lang="ts" generic="T extends string">
import { computed } from 'vue'
import { plainText } from '@/ui/format'
import type { Choice } from './scope'

/** One word of a rule, which opens the list of what may stand in its place. With `action` it shows that text and only offers the list. */
const props = defineProps<{ value?: T | null, choices: readonly Choice<T>[], label: string, tone?: 'own' | 'other', action?: string }>()
const emit = defineEmits<{ choose: [T] }>()
const chosen = computed(() => props.choices.find(choice => choice.value === props.value))
const groups = computed(() => [...new Set(props.choices.map(choice => choice.group))])
const listOf = (group?: string) => props.choices.filter(choice => choice.group === group)

function onChange(event: Event) {
  const select = event.target as HTMLSelectElement
  emit('choose', select.value as T)
  if (props.action) select.value = ''
}
</script>

<template>
  <span class="block" :class="action ? 'action' : chosen ? tone : 'unset'">
    <span aria-hidden="true">{{ plainText(action ?? chosen?.label ?? `选择${label}`) }}</span>
    <select :value="chosen?.value ?? ''" :aria-label="label" @change="onChange">
      <option v-if="!chosen" value="" disabled>请选择</option>
      <option v-for="choice in listOf()" :key="choice.value" :value="choice.value">{{ plainText(choice.label) }}</option>
      <optgroup v-for="group in groups.filter(Boolean)" :key="group" :label="group">
        <option v-for="choice in listOf(group)" :key="choice.value" :value="choice.value">{{ plainText(choice.label) }}</option>
      </optgroup>
    </select>
  </span>
</template>

<style scoped>
.block {
  position: relative; display: inline-flex; align-items: center; max-width: 100%; min-height: 28px; padding: 0 var(--gap-2);
  border: 1px solid var(--el-border-color); border-radius: var(--radius); background: var(--surface);
}
.block:not(.action)::after { margin-left: var(--gap-1); font-size: 10px; content: '▾'; }
.block:focus-within, .block:hover { border-color: var(--accent); }
.block:focus-within { box-shadow: 0 0 0 1px var(--accent); }
select { position: absolute; top: 0; left: 0; width: 100%; height: 100%; font: inherit; font-weight: 400; opacity: 0; cursor: pointer; }
.own { border-color: var(--el-color-primary-light-7); background: var(--accent-soft); color: var(--el-color-primary-dark-2); font-weight: 600; }
.other { border-color: #bcd0ec; background: #e4edf9; color: #1f4f8a; font-weight: 600; }
.unset { border: 1px dashed var(--near); color: var(--near-text); }
.action { padding: 0 var(--gap-1); border-color: transparent; background: none; color: var(--accent); }
</style>
