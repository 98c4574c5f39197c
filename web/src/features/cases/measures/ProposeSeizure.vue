<script setup lang="ts">
import { computed } from 'vue'
import { get } from '@/api/client'
import type { FieldOverrides, FormValues } from '@/ui/formOptions'
import RequestForm from '@/ui/RequestForm.vue'
import { useLoad } from '@/ui/useLoad'
import { findNext, type CaseFileView } from '../ordinary/case'
import { tick } from '../ordinary/fits'
import ThingsInput from './ThingsInput.vue'

const props = defineProps<{ file: CaseFileView }>()
const open = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ done: [] }>()
const rules = useLoad(() => get('/api/measures/rules'))
const offered = useLoad(() => get(`/api/cases/${props.file.case.id}/seizure-grounds`))
const grounds = computed(() => offered.data.value?.map(({ ground, needsProof }) => ({ ...ground, needsProof })) ?? [])
// A complaint, a permit or an earlier paper cannot prove a ground.
const backgroundOrigins = ['complaint', 'permit', 'earlier']
const evidence = computed(() => Object.fromEntries(props.file.evidence
  .filter(one => !one.excluded && !backgroundOrigins.includes(one.evidence.origin)).map(one => [one.evidence.id, one.evidence.name])))
const requiredTick = { ...tick, required: true }
const isCitizen = computed(() => props.file.case.party.kind === 'person' || props.file.case.party.form === 'individualBusiness')
const overrides = ({ groundId }: FormValues): FieldOverrides => ({
  kind: { kind: 'radio', choices: { sealing: '查封（就地封存）', impounding: '扣押（移至别处）' } },
  groundId: {
    required: true, hint: grounds.value.filter(one => one.id === groundId).map(one => `${one.text}（${one.article}）`).join(),
    choices: Object.fromEntries(grounds.value.map(one => [one.id, `${one.required ? '应当' : '可以'}实施${one.needsProof ? '（须另附证据）' : ''}：${one.text}`])),
  },
  things: { required: true, control: { is: ThingsInput, takes: () => ({ sorts: rules.data.value?.seizableSorts ?? [] }) } },
  related: requiredTick,
  notSeizedElsewhere: requiredTick,
  noNecessities: isCitizen.value ? requiredTick : null,
  major: tick,
  evidenceIds: { kind: 'several', choices: evidence.value },
})
</script>

<template>
  <RequestForm v-model:open="open" :path="`/api/cases/${file.case.id}/propose-seizure`" title="提请查封扣押" verb="提请" :overrides="overrides"
    :order="['kind', 'groundId', 'reason', 'evidenceIds', 'fileIds']" next="交负责人审批；如情况紧急，提请后可先实施。"
    :known="findNext(file, 'proposeSeizure')?.knownPath" :extra-body="{ version: file.case.version }" @done="emit('done')" />
</template>
