<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import { get } from '@/api/client'
import { perform } from '@/ui/feedback'
import { blank, choicesFrom, type FieldOverrides, type FormValues } from '@/ui/formOptions'
import RequestForm from '@/ui/RequestForm.vue'
import { answersOf, fieldsOfKind, listKindsAfter, usualAnswers, type StepKind } from './stepFields'

/** 办理其他法定事项: the user chooses a kind, and the form then asks the questions that the law files give for it. */
const props = defineProps<{ caseId: string, onTheSpot?: boolean, /** The kind of the step that is continued. */ after?: string }>()
const open = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ done: [] }>()

const offered = shallowRef<{ caseVersion: number, kinds: readonly StepKind[] }>()
const code = ref<unknown>()
const kinds = computed(() => listKindsAfter(offered.value?.kinds ?? [], props.after))
const possible = computed(() => kinds.value.filter(kind => !kind.blocked))
const chosen = computed(() => kinds.value.find(kind => kind.code === code.value))
const blocked = computed(() => kinds.value.filter(kind => kind.blocked))
const fields = computed(() => fieldsOfKind(chosen.value))
const path = computed(() => `/api/${props.onTheSpot ? 'spot-penalties' : 'cases'}/${props.caseId}/record-step`)

async function loadKinds() {
  offered.value = await perform(() => get(`/api/cases/${props.caseId}/step-kinds`))
  if (!offered.value) open.value = false
  if (possible.value.length === 1) code.value ??= possible.value[0]!.code
}
watch(open, now => {
  if (!now) return
  offered.value = undefined
  code.value = undefined
  void loadKinds()
}, { immediate: true })

function chooseKind(filled: FormValues) {
  code.value = filled.kind
  Object.assign(filled, blank(fields.value, usualAnswers(chosen.value)))
}
const overrides = computed((): FieldOverrides => ({
  kind: {
    choices: choicesFrom(possible.value),
    hint: chosen.value ? `${chosen.value.hint}依据：${chosen.value.article}` : '',
    onChange: chooseKind,
  },
  fileIds: chosen.value?.proof ? { label: chosen.value.proof, required: true } : { when: () => Boolean(chosen.value) },
}))
</script>

<template>
  <RequestForm v-if="offered" v-model:open="open" :path="path" title="办理其他法定事项" :verb="chosen?.approval ? '提请批准' : '办理'"
    :next="chosen?.approval ? '负责人批准后生效' : undefined" :overrides="overrides" :adds="fields" :order="['kind', ...fields.map(field => field.key)]"
    :initial="{ kind: code, ...usualAnswers(chosen) }" :more="entered => ({ answers: answersOf(chosen, entered) })"
    :extra-body="{ version: offered.caseVersion }" @done="emit('done')" @stale="loadKinds">
    <details v-if="!chosen && blocked.length" class="muted small-text" :open="!possible.length">
      <summary>暂不能办理 {{ blocked.length }} 项</summary>
      <div class="reasons" tabindex="0"><p v-for="kind in blocked" :key="kind.code" class="gap-above"><b>{{ kind.name }}</b> {{ kind.blocked }}</p></div>
    </details>
  </RequestForm>
</template>

<style scoped>
.reasons { max-height: 50vh; overflow-y: auto; }
b { color: var(--ink); }
</style>
