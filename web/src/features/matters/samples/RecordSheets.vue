<script setup lang="ts">
import { download, get } from '@/api/client'
import { perform } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'

/** The papers generated from a sealed record: one for each interview, sample and report. */
const props = defineProps<{ record: string }>()
const load = useLoad(() => get(`/api/inspections/${props.record}/sheets`))
</script>

<template>
  <p v-if="load.data.value?.length">
    单独成文：
    <button v-for="(name, at) in load.data.value" :key="at" type="button" class="as-link"
      @click="perform(() => download(`/api/inspections/${record}/sheets/${at}`))">
      {{ plainText(name) }}
    </button>
  </p>
</template>

<style scoped>
button { margin-right: var(--gap-3); }
</style>
