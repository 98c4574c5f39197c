<script setup lang="ts">
import { computed, shallowRef, watch } from 'vue'
import { call } from '@/api/client'
import { asProblem } from '@/api/problem'
import type { Schemas } from '@/api/served'
import FormColumns from './FormColumns.vue'

/** Previews the columns parsed from an uploaded spreadsheet before it is saved as a form. */
const props = defineProps<{ body: Record<string, unknown> }>()
const sheet = computed(() => ({ subject: String(props.body.subject ?? ''), fileIds: (props.body.fileIds ?? []) as string[] }))
const key = computed(() => JSON.stringify(sheet.value))
const parsed = shallowRef<Schemas['AddUpwardFormParsedForm'] | string>()
watch(key, async requestedKey => {
  parsed.value = undefined
  if (!sheet.value.subject || !sheet.value.fileIds.length) return
  const answer = await call('POST', '/api/upward-forms/preview', sheet.value).catch((thrown: unknown) => asProblem(thrown).message)
  if (requestedKey === key.value) parsed.value = answer
}, { immediate: true })
</script>

<template>
  <p v-if="typeof parsed === 'string'" class="fault" role="alert">{{ parsed }}</p>
  <section v-else-if="parsed" aria-label="读到的内容">
    <b>读到 {{ parsed.columns.length }} 列，请核对</b>
    <FormColumns :form="parsed" />
  </section>
</template>
