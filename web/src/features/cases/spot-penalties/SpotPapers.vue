<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import type { FormOptions } from '@/ui/formOptions'
import RequestForm from '@/ui/RequestForm.vue'
import type { NextAction } from '@/ui/nextActions'
import type { PaperRow } from '../ordinary/case'
import { paperAsking } from '../ordinary/paperAsking'
import PaperTable from '../ordinary/PaperTable.vue'

/** The papers of a penalty on the spot. Those that follow the decision are served with the form of cases, one at a time. */
const props = defineProps<{ id: string, papers: readonly PaperRow[], version: number }>()
const emit = defineEmits<{ done: [] }>()
const open = ref(false)
const asking = shallowRef<FormOptions & { title: string }>()
function serve(next: NextAction, paper: PaperRow) {
  asking.value = { title: next.word, ...paperAsking(next, `/api/spot-penalties/${props.id}`, paper, props.papers.filter(one => one.service)) }
  open.value = true
}
</script>

<template>
  <PaperTable :papers="papers" @act="serve" />
  <RequestForm v-if="asking" v-model:open="open" v-bind="asking" :along="{ version }" tells @done="emit('done')" @stale="emit('done')" />
</template>
