<script setup lang="ts">
import { ref, watch } from 'vue'

/** An editable cell. It holds its own text, so that the response to an earlier correction does not overwrite what is being typed. */
const props = defineProps<{ value: string }>()
const emit = defineEmits<{ typed: [text: string] }>()
const text = ref(props.value)
watch(() => props.value, now => { text.value = now })
const emitIfChanged = () => { if (text.value !== props.value) emit('typed', text.value) }
</script>

<template>
  <input v-model="text" :title="text" maxlength="500" autocomplete="off" @change="emitIfChanged" @blur="emitIfChanged">
</template>

<style scoped>
input { width: 100%; padding: 4px 5px; border: 1px solid transparent; border-radius: var(--radius); background: none; font-family: inherit; font-size: inherit;
  text-overflow: ellipsis; }
input:hover, input:focus { border-color: #cfd7d3; background: var(--surface); }
input::placeholder { color: var(--ink-3); }
input::-webkit-calendar-picker-indicator { display: none !important; }
</style>
