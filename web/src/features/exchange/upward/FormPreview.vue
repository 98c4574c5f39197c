<script setup lang="ts">
import { computed, shallowRef, watch } from 'vue'
import { call } from '@/api/client'
import { asProblem } from '@/api/problem'
import type { Schemas } from '@/api/served'
import FormColumns from './FormColumns.vue'

/** What was read of an uploaded sheet, before it becomes a form. */
const props = defineProps<{ body: Record<string, unknown> }>()
const sheet = computed(() => ({ subject: String(props.body.subject ?? ''), fileIds: (props.body.fileIds ?? []) as string[] }))
const key = computed(() => JSON.stringify(sheet.value))
const read = shallowRef<Schemas['AddUpwardFormParsedForm'] | string>()
watch(key, async asked => {
  read.value = undefined
  if (!sheet.value.subject || !sheet.value.fileIds.length) return
  const answer = await call('POST', '/api/upward-forms/preview', sheet.value).catch((thrown: unknown) => asProblem(thrown).message)
  if (asked === key.value) read.value = answer
}, { immediate: true })
</script>

<template>
  <p v-if="typeof read === 'string'" class="fault" role="alert">{{ read }}</p>
  <section v-else-if="read" aria-label="读到的内容">
    <b>读到 {{ read.columns.length }} 列，请核对</b>
    <FormColumns :form="read" />
  </section>
</template>

<style scoped>
.fault { color: var(--overdue-text); }
</style>
