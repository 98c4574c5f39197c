<script setup lang="ts">
import { ref } from 'vue'
import { get } from '@/api/client'
import RequestForm from '@/ui/RequestForm.vue'
import { perform } from '@/ui/feedback'
import { DAY, isoText } from '@/ui/format'
import { choicesFrom, type FieldOverrides, type FormValues } from '@/ui/formOptions'
import OutletPicker from '../readings/OutletPicker.vue'
import type { OutletQuality } from './quality'

/** 登记质控记录: outlet, factor and kind decide which figures are asked for. */
defineProps<{ own: boolean }>()
const open = defineModel<boolean>('open', { required: true })
const rule = ref<OutletQuality>()
const factors = ref<Record<string, string>>({})

async function loadFactors(outletId: string, filled: FormValues) {
  [filled.factor, factors.value] = [null, {}]
  rule.value = await perform(() => get(`/api/quality-checks/outlets/${outletId}`))
  const series = await perform(() => get('/api/readings/series', { outlet: outletId, kind: 'day', from: isoText(Date.now() - DAY), to: isoText() }))
  factors.value = choicesFrom(series?.factors.filter(one => rule.value?.figures.some(figure => figure.factor === one.code)))
}

function fitFields(filled: FormValues): FieldOverrides {
  function fitFigure(measure: string) {
    const figure = rule.value?.figures.find(one => one.factor === filled.factor && one.kind === filled.kind && one.measure === measure)
    if (!figure) return { when: () => false }
    return { label: `${figure.name}（%，合格±${figure.allowed}${measure === 'relativeError' ? '' : `，失控±${figure.control}`}）` }
  }
  const kinds = rule.value?.medium === 'water' ? { calibration: '标样核查', verification: '实际水样比对' } : { calibration: '校准', verification: '校验' }
  return {
    factor: filled.outletId ? { choices: factors.value } : { choices: {}, example: '请先选择排放口' }, kind: { kind: 'radio', choices: kinds },
    zeroDrift: fitFigure('zeroDrift'), spanDrift: fitFigure('spanDrift'), relativeError: fitFigure('relativeError'),
  }
}
</script>

<template>
  <RequestForm v-model:open="open" :path="own ? '/api/quality-checks/own' : '/api/quality-checks'" title="登记质控记录" verb="登记"
    :next="own ? '提交后由生态环境部门审核，采纳后生效。' : '登记后即时生效；如判定失控，期间数据不参与判定，排放量按失控替代。'" :initial="{ kind: 'calibration' }" :overrides="fitFields">
    <template #outletId="{ id, values }">
      <OutletPicker :id="id" v-model="values.outletId as string" @chosen="outlet => loadFactors(outlet.outletId, values)" />
    </template>
  </RequestForm>
</template>
