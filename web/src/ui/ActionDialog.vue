<script setup lang="ts" generic="Model extends object">
import FormPage from './FormPage.vue'
import { useClosing } from './uploads'

/** One action on a matter: a small form in a dialog; errors are shown beside their fields, success closes the dialog. */
defineProps<{
  title: string
  verb: string
  next?: string
  /** The form has two columns of its own. */
  wide?: boolean
  /** The start values are still being read, so the form is not shown yet. */
  waiting?: boolean
  save: () => Promise<unknown>
  /** Client-side checks, run before anything is sent. */
  check?: (model: Model) => Record<string, string[] | undefined>
}>()
const slots = defineSlots<{ default?: () => unknown, /** What is read while the form is filled in. */ beside?: () => unknown }>()
const model = defineModel<Model>({ required: true })
const open = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ done: [] }>()
const close = useClosing(() => { open.value = false })
const onSaved = () => { open.value = false; emit('done') }
</script>

<template>
  <el-dialog v-model="open" :title="title" :width="`min(${slots.beside ? (wide ? 1380 : 1280) : wide ? 752 : 620}px, ${slots.beside ? 96 : 94}vw)`"
    top="5vh" append-to-body destroy-on-close :close-on-click-modal="false" :before-close="close">
    <p v-if="waiting" class="hint waiting" role="status">正在读取已有的内容…</p>
    <div v-else :class="{ beside: slots.beside, wide }">
      <FormPage v-model="model" name="" :verb="verb" :next="next" :save="save" :check="check" @saved="onSaved" @cancel="close"><slot /></FormPage>
      <slot name="beside" />
    </div>
  </el-dialog>
</template>

<style scoped>
.waiting { min-height: 240px; }
.beside { display: grid; grid-template-columns: minmax(320px, 420px) minmax(0, 1fr); gap: var(--gap-6); align-items: start; }
.beside.wide { grid-template-columns: repeat(2, minmax(0, 1fr)); } .beside > :deep(.preview) { position: sticky; top: var(--gap-4); }
@media (max-width: 900px) { .beside, .beside.wide { grid-template-columns: minmax(0, 1fr); } }
</style>
