<script setup lang="ts">
import { computed } from 'vue'

/** A typed value within a rule. It is as wide as its text. */
const props = defineProps<{ label: string, placeholder?: string, most?: number }>()
const text = defineModel<string>({ required: true })
const width = computed(() => [...text.value || (props.placeholder ?? '')].reduce((ems, sign) => ems + (sign > '\u00ff' ? 1 : 0.62), 0))
</script>

<template>
  <input v-model="text" :aria-label="label" :placeholder="placeholder" :maxlength="most ?? 200" :style="{ width: `${Math.max(width, 1.5) + 1.4}em` }">
</template>

<style scoped>
input {
  max-width: 100%; height: 28px; padding: 0 var(--gap-2); border: 1px solid var(--paused); border-radius: var(--radius);
  color: inherit; font: inherit;
}
input:focus { border-color: var(--accent); outline: 1px solid var(--accent); }
input::placeholder { color: var(--ink-3); }
</style>
