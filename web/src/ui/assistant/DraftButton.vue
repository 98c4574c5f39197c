<script setup lang="ts">
import { computed, shallowRef } from 'vue'
import { call } from '@/api/client'
import type { Schemas } from '@/api/served'
import AssistantProgress from './AssistantProgress.vue'
import CheckedDraft from './CheckedDraft.vue'
import { useAssistant, useAssistantOn, type DraftOf } from './useAssistant'

/** Stands under a field and has the assistant draft it. Typed text is replaced only when the person says so, and can be brought back. */
const props = defineProps<{ label: string, of: DraftOf }>()
const text = defineModel<string>()
const [on, asking] = [useAssistantOn(), useAssistant()]
const draft = shallowRef<Schemas['CheckedDraft']>()
const last = shallowRef<{ before: string, after: string }>()
const appends = '接在已有文字后面'
const verbs = computed(() => (text.value?.trim() ? [appends, '替换已有文字'] : ['填入']))

async function ask() {
  const { of } = props
  if ('complaintId' in of) draft.value = await asking.ask(`/api/complaints/${of.complaintId}/draft`)
  else {
    const { caseId, accepted = false, ...request } = of
    draft.value = await asking.ask(`/api/cases/${caseId}/draft`, { ...request, accepted })
  }
}

function take(request: Schemas['TakeDraftRequest']) {
  const { of } = props
  return 'caseId' in of ? call('POST', `/api/cases/${of.caseId}/take-draft`, request) : call('POST', `/api/complaints/${of.complaintId}/take-draft`, request)
}

function fill(taken: string, verb: string) {
  const before = text.value ?? ''
  last.value = { before, after: verb === appends ? `${before.trimEnd()}\n${taken}` : taken }
  text.value = last.value.after
  draft.value = undefined
}
</script>

<template>
  <div v-if="on">
    <el-button size="small" :disabled="asking.busy.value" @click="ask">请助手起草</el-button>
    <el-button v-if="last && text === last.after" size="small" link @click="text = last.before">撤销填入</el-button>
    <AssistantProgress :asking="asking" />
    <el-dialog v-if="draft" :model-value="true" :title="`助手的草稿：${label}`" width="min(760px, 94vw)" top="5vh" append-to-body :close-on-click-modal="false"
      @close="draft = undefined">
      <CheckedDraft :draft="draft" :verbs="verbs" :take="take" @taken="fill"><el-button @click="draft = undefined">不采用</el-button></CheckedDraft>
    </el-dialog>
  </div>
</template>
