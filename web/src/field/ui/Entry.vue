<script setup lang="ts">
import { nextTick, onBeforeUnmount, onMounted, ref, watch } from 'vue'
import { complain } from './feedback'

/** A field that saves itself after a pause in typing and when it loses focus. Text that could not be saved stays in the field. */
const props = defineProps<{
  label: string
  value: string | null | undefined
  save: (text: string) => Promise<unknown>
  lines?: number
  mode?: 'decimal' | 'tel'
  type?: 'date' | 'time' | 'datetime-local'
  placeholder?: string
}>()
const text = ref(props.value ?? '')
const box = ref<HTMLTextAreaElement>()
const element = ref<HTMLElement>()
let timer: ReturnType<typeof setTimeout> | undefined
let dirty = false
let pendingSaves = 0

function fitHeight() {
  if (box.value && box.value.scrollHeight > box.value.clientHeight) box.value.style.height = `${box.value.scrollHeight + 4}px`
}

function flush() {
  clearTimeout(timer)
  if (!dirty) return
  dirty = false
  pendingSaves++
  props.save(text.value.trim()).catch((thrown: unknown) => { dirty = true; complain(thrown) }).finally(() => { pendingSaves--; void nextTick(showSaved) })
}

function onInput() {
  dirty = true
  clearTimeout(timer)
  timer = setTimeout(flush, 400)
  fitHeight()
}

// Shows the stored value, unless the user is editing the field.
function showSaved() {
  if (dirty || pendingSaves > 0 || element.value?.contains(document.activeElement)) return
  text.value = props.value ?? ''
  void nextTick(fitHeight)
}

function onBlur() {
  flush()
  showSaved()
}

watch(() => props.value, showSaved)
onMounted(() => { fitHeight(); document.addEventListener('visibilitychange', flush) })
onBeforeUnmount(() => { flush(); document.removeEventListener('visibilitychange', flush) })
</script>

<template>
  <label ref="element" class="field">
    {{ label }}
    <textarea v-if="lines" ref="box" v-model="text" :rows="lines" :placeholder="placeholder" @input="onInput" @blur="onBlur" />
    <input v-else v-model="text" :type="type ?? 'text'" :inputmode="mode" :placeholder="placeholder" autocomplete="off" @input="onInput" @blur="onBlur">
  </label>
</template>
