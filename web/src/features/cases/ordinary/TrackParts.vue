<script setup lang="ts">
import { ref, shallowRef, watch } from 'vue'
import { get } from '@/api/client'
import type { FormOptions } from '@/ui/formOptions'
import RequestForm from '@/ui/RequestForm.vue'
import type { NextAction } from '@/ui/nextActions'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import type { PaperRow } from './case'
import ClockTable from './ClockTable.vue'
import EvidenceTable from './EvidenceTable.vue'
import { paperAsking } from './paperAsking'
import PaperTable from './PaperTable.vue'

/** On the page of a sub-procedure: its case with the facts and evidence that an approval rests on, its papers with their service, and its deadlines. */
const props = defineProps<{ track: { id: string, caseId: string, caseNumber: string, version: number } }>()
const emit = defineEmits<{ done: [] }>()
const load = useLoad(() => get(`/api/cases/${props.track.caseId}/tracks/${props.track.id}`))
watch(() => props.track.version, () => void load.reload())
useLive('cases', () => void load.reload())

const open = ref(false)
const formOptions = shallowRef<FormOptions & { title: string }>()
function openForm(next: NextAction, paper: PaperRow) {
  formOptions.value = { title: next.word, ...paperAsking(next, `/api/cases/${props.track.caseId}`, paper, load.data.value?.papers ?? []) }
  open.value = true
}
async function onActionDone() {
  await load.reload()
  emit('done')
}
</script>

<template>
  <div v-if="load.data.value" class="parts in-column-close gap-above">
    <p>所属案件：<RouterLink :to="`/cases/${track.caseId}`">{{ track.caseNumber || '待立案' }}</RouterLink></p>
    <h3 class="gap-above">违法事实</h3>
    <p class="said written">{{ plainText(load.data.value.facts) }}</p>
    <details>
      <summary>证据 {{ load.data.value.evidence.length }} 份：{{ plainText(load.data.value.evidence.map(one => one.evidence.name).join('、')) }}</summary>
      <EvidenceTable :evidence="load.data.value.evidence" />
    </details>
    <template v-if="load.data.value.papers.length"><h3 class="gap-above">文书和送达</h3><PaperTable :papers="load.data.value.papers" @act="openForm" /></template>
    <template v-if="load.data.value.clocks.length"><h3 class="gap-above">期限</h3><ClockTable :clocks="load.data.value.clocks" /></template>
    <RequestForm v-if="formOptions" v-model:open="open" v-bind="formOptions" :extra-body="{ version: load.data.value.caseVersion }" tells @done="onActionDone()"
      @stale="onActionDone()" />
  </div>
</template>

<style scoped>
summary { overflow: hidden; color: var(--accent); text-overflow: ellipsis; white-space: nowrap; }
</style>
