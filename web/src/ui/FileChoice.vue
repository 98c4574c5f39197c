<script setup lang="ts">
import { ref } from 'vue'

/** Chooses one file, which stays in this browser. The labels are our own, so they do not depend on the browser's language. */
defineProps<{ id: string, accept: string }>()
const emit = defineEmits<{ chosen: [File] }>()
const name = ref('')

function onFileChosen(event: Event) {
  const input = event.target as HTMLInputElement
  const file = input.files?.[0]
  if (!file) return
  // Clears the input, so that a corrected file can be chosen again under the same name.
  input.value = ''
  name.value = file.name
  emit('chosen', file)
}
</script>

<template>
  <span class="choice">
    <input :id="id" type="file" class="only-read" :accept="accept" @change="onFileChosen">
    <label :for="id">选择文件</label>
    <span class="hint">{{ name || '未选择文件' }}</span>
  </span>
</template>

<style scoped>
.choice { display: inline-flex; align-items: center; gap: var(--gap-3); position: relative; }
label { padding: 5px 14px; border: 1px solid #cfd7d3; border-radius: var(--radius); background: var(--surface); cursor: pointer; font-weight: 400; }
label:hover, input:focus-visible + label { border-color: var(--accent); color: var(--accent); }
input:focus-visible + label { outline: 2px solid var(--accent); outline-offset: 2px; }
</style>
