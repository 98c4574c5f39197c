<script setup lang="ts">
import { nextTick, onBeforeUnmount, onMounted, ref, watch } from 'vue'
import { complain } from './feedback'

/** A field that saves itself: after a pause in typing, and whenever it is left. What could not be saved stays in it. */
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
let saving = 0

function grow() {
  if (box.value && box.value.scrollHeight > box.value.clientHeight) box.value.style.height = `${box.value.scrollHeight + 4}px`
}

function flush() {
  clearTimeout(timer)
  if (!dirty) return
  dirty = false
  saving++
  props.save(text.value.trim()).catch((thrown: unknown) => { dirty = true; complain(thrown) }).finally(() => { saving--; void nextTick(follow) })
}

function typed() {
  dirty = true
  clearTimeout(timer)
  timer = setTimeout(flush, 400)
  grow()
}

// It shows what is kept, unless somebody is writing in it.
function follow() {
  if (dirty || saving > 0 || element.value?.contains(document.activeElement)) return
  text.value = props.value ?? ''
  void nextTick(grow)
}

function left() {
  flush()
  follow()
}

watch(() => props.value, follow)
onMounted(() => { grow(); document.addEventListener('visibilitychange', flush) })
onBeforeUnmount(() => { flush(); document.removeEventListener('visibilitychange', flush) })
</script>

<template>
  <label ref="element" class="field">
    {{ label }}
    <textarea v-if="lines" ref="box" v-model="text" :rows="lines" :placeholder="placeholder" @input="typed" @blur="left" />
    <input v-else v-model="text" :type="type ?? 'text'" :inputmode="mode" :placeholder="placeholder" autocomplete="off" @input="typed" @blur="left">
  </label>
</template>
