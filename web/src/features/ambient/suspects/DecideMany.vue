<script setup lang="ts">
import { computed, ref } from 'vue'
import { call } from '@/api/client'
import { asProblem } from '@/api/problem'
import type { Schemas } from '@/api/served'
import type { FormValues } from '@/ui/formOptions'
import RequestForm from '@/ui/RequestForm.vue'
import { showSuccess } from '@/ui/feedback'
import { effectOf, verbOf } from './suspects'

/** One decision with one reason on all ticked matters, for the days that the list shows. */
const props = defineProps<{ rows: readonly Schemas['ShowSuspectsRow'][], valid: boolean }>()
const emit = defineEmits<{ done: [] }>()
const open = ref(false)
const pendingRows = computed(() => props.rows.filter(row => row.hours > 0))

async function send({ reason }: FormValues) {
  const rows = pendingRows.value
  for (const { id, firstDay: from, lastDay: to } of rows) {
    try { await call('POST', `/api/site-suspects/${id}/decide`, { valid: props.valid, reason: reason as string, from, to }) }
    catch (thrown) {
      // Two matters of a station may concern the same values, which the first decision has already settled.
      if (asProblem(thrown).status !== 404 && asProblem(thrown).code !== 'suspect-none') throw thrown
    }
  }
  showSuccess(`${rows.length} 项已核实`)
}
</script>

<template>
  <el-button :disabled="!pendingRows.length" @click="open = true">{{ verbOf(valid) }}</el-button>
  <RequestForm v-model:open="open" :path="`/api/site-suspects/${rows[0]?.id}/decide`" :title="`${pendingRows.length} 项${verbOf(valid)}`" :verb="verbOf(valid)"
    :next="effectOf(valid)" :send="send" @done="emit('done')" />
</template>
