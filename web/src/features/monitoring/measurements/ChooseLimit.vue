<script setup lang="ts">
import { computed } from 'vue'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { paperDate, plainText, unitText } from '@/ui/format'
import type { FieldOverrides, FormValues } from '@/ui/formOptions'
import LoadState from '@/ui/LoadState.vue'
import RequestForm from '@/ui/RequestForm.vue'
import { useLoad } from '@/ui/useLoad'

/** 选择执行标准: asks at which outlet a sample was taken, and which standard or limit holds there. */
const props = defineProps<{ measurement: Schemas['RecordedMeasurement'] }>()
const emit = defineEmits<{ close: [], done: [] }>()
const load = useLoad(() => get(`/api/measurements/${props.measurement.id}/standards`))

const [newOutlet, ownLimit] = ['new', 'own']
const outlets = computed(() => load.data.value?.outlets ?? [])
const standards = computed(() => load.data.value?.standards ?? [])
const isNoise = props.measurement.medium === 'noise'

const asksStandard = (filled: FormValues) => !outlets.value.find(outlet => outlet.id === filled.outletId)?.limit
const asksFigure = (filled: FormValues) => asksStandard(filled) && filled.standardNo === ownLimit

// The choice of a standard is its place in the list, because one standard is offered with several categories.
const overrides = computed<FieldOverrides>(() => ({
  outletId: outlets.value.length === 0 ? null : {
    kind: 'radio', required: true, label: '采样排放口',
    choices: {
      ...Object.fromEntries(outlets.value.map(({ id, name, limit }) => [id, plainText(`${name}：${limit ? `限值 ${limit}` : '未登记该项目的限值'}`)])),
      [newOutlet]: `均不是，将“${plainText(props.measurement.point)}”登记为排放口`,
    },
  },
  standardNo: {
    required: true, when: asksStandard,
    hint: isNoise ? '没有所需的标准（如GB 12523-2025）时，请先在“本地规则”中导入一次。' : '对照排污许可证或环评批复选择。本行业的标准排在前面。',
    choices: {
      ...Object.fromEntries(standards.value.map((each, at) => [at, `${each.standardNo} ${each.title} ${each.category}：${each.limit}`])),
      ...isNoise ? {} : { [ownLimit]: '均不是，填写限值和依据' },
    },
  },
  category: null,
  limit: { required: true, when: asksFigure, label: `限值（${unitText(props.measurement.unit) || '无量纲'}）` },
  reference: { required: true, when: asksFigure },
  fromPermit: { kind: 'tick', required: false, when: asksFigure },
}))

const next = computed(() => (isNoise || !props.measurement.enterpriseId
  ? '用于本次在该点位的结果。'
  : props.measurement.outletId && props.measurement.verdict.limit
    ? `将取代该排放口登记的“${plainText(props.measurement.verdict.limit.source)}”，相关结果全部重新判定。`
    : `保存到排放口，自${paperDate(load.data.value?.from ?? props.measurement.sampledAt)}起适用，此后不再提示。`))

function buildBody(entered: FormValues) {
  const standard = entered.standardNo === ownLimit ? undefined : standards.value[Number(entered.standardNo)]
  return { outletId: entered.outletId === newOutlet ? undefined : entered.outletId, standardNo: standard?.standardNo, category: standard?.category }
}
</script>

<template>
  <LoadState :load="load" :rows="1">
    <RequestForm :open="true" title="选择执行标准" verb="保存" wide :path="`/api/measurements/${measurement.id}/limit`" :overrides="overrides" :more="buildBody"
      :next="next"
      :about="[['结果', measurement.sentence], ['点位', `${measurement.enterpriseName} ${measurement.point}`]]"
      :initial="{ standardNo: standards.length || isNoise ? null : ownLimit, limit: measurement.reportedLimit }"
      @update:open="emit('close')" @done="emit('done')" />
  </LoadState>
</template>
