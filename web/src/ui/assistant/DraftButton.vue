<script setup lang="ts">
import { computed, shallowRef } from 'vue'
import { call } from '@/api/client'
import type { Schemas } from '@/api/served'
import AssistantProgress from './AssistantProgress.vue'
import CheckedDraft from './CheckedDraft.vue'
import { useAssistant, useAssistantOn, type DraftOf } from './useAssistant'

/** A button under a field that has the assistant draft its text. Typed text is replaced only when the user says so, and can be restored. */
const props = defineProps<{ label: string, of: DraftOf }>()
const text = defineModel<string>()
const [isEnabled, assistant] = [useAssistantOn(), useAssistant()]
const draft = shallowRef<Schemas['CheckedDraft']>()
const lastFill = shallowRef<{ before: string, after: string }>()
const appendVerb = '追加到已有文字之后'
const verbs = computed(() => (text.value?.trim() ? [appendVerb, '替换已有文字'] : ['填入']))

async function requestDraft() {
  const { of } = props
  if ('complaintId' in of) draft.value = await assistant.ask(`/api/complaints/${of.complaintId}/draft`)
  else {
    const { caseId, accepted = false, ...request } = of
    draft.value = await assistant.ask(`/api/cases/${caseId}/draft`, { ...request, accepted })
  }
}

function takeDraft(request: Schemas['TakeDraftRequest']) {
  const { of } = props
  return 'caseId' in of ? call('POST', `/api/cases/${of.caseId}/take-draft`, request) : call('POST', `/api/complaints/${of.complaintId}/take-draft`, request)
}

function fill(taken: string, verb: string) {
  const before = text.value ?? ''
  lastFill.value = { before, after: verb === appendVerb ? `${before.trimEnd()}\n${taken}` : taken }
  text.value = lastFill.value.after
  draft.value = undefined
}
</script>

<template>
  <div v-if="isEnabled">
    <el-button size="small" :disabled="assistant.busy.value" @click="requestDraft">请助手起草</el-button>
    <el-button v-if="lastFill && text === lastFill.after" size="small" link @click="text = lastFill.before">撤销填入</el-button>
    <AssistantProgress :asking="assistant" />
    <el-dialog v-if="draft" :model-value="true" :title="`助手的草稿：${label}`" width="min(760px, 94vw)" top="5vh" append-to-body :close-on-click-modal="false"
      @close="draft = undefined">
      <CheckedDraft :draft="draft" :verbs="verbs" :take="takeDraft" @taken="fill"><el-button @click="draft = undefined">不采用</el-button></CheckedDraft>
    </el-dialog>
  </div>
</template>
