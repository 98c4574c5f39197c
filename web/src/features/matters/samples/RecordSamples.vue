<script setup lang="ts">
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import FormField from '@/ui/FormField.vue'
import MomentPicker from '@/ui/MomentPicker.vue'
import { isoText } from '@/ui/format'
import { useLoad } from '@/ui/useLoad'
import { optionsOf } from '@/ui/tone'
import { bottleOf, isMistyped, labelOf } from './labels'
import {
  beginSample, containers, detailsOf, isDoubled, listFactors, listMethods, placeSample, preservatives, splitNames, withMethod, type Taken,
} from './sampling'

/** Edits the samples of an open record, one bottle per row. The value is null when there are no samples, so that such a record's content stays unchanged. */
const props = defineProps<{ record: string, content: Schemas['RecordContent'] }>()
const samples = defineModel<Taken[] | null | undefined>({ required: true })
const { data: choices } = useLoad(() => get(`/api/inspections/${props.record}/sampling-choices`))
const outletOf = (sample: Taken) => choices.value?.outlets.find(one => one.id === sample.details?.outletId)

function addSample() {
  const all = samples.value ?? []
  samples.value = [...all, beginSample('', isoText(Math.floor(Date.now() / 1000) * 1000), all.at(-1), props.content, choices.value)]
}
function removeSample(sample: Taken) {
  const rest = samples.value!.filter(each => each !== sample)
  samples.value = rest.length ? rest : null
}
function choosePoint(sample: Taken, point: string) {
  const outlet = choices.value?.outlets.find(one => one.name === point)
  Object.assign(sample, placeSample(detailsOf(sample, props.content), outlet, choices.value), { point })
}
function chooseMethod(sample: Taken, id: string) {
  sample.details = withMethod(sample.details!, choices.value?.methods.find(one => one.id === id))
}
function bottleWarning(sample: Taken) {
  if (isMistyped(bottleOf(sample.bottle))) return '校验位不正确，请对照标签核对'
  return isDoubled(sample, samples.value!) ? '与另一个样品的瓶号相同' : ''
}
</script>

<template>
  <fieldset v-for="(taken, at) in samples" :key="at">
    <legend>样品 {{ at + 1 }} <button type="button" class="as-link" @click="removeSample(taken)">删除</button></legend>
    <FormField v-slot="{ id }" :field="`content.samples.${at}.bottle`" label="瓶号" required>
      <el-input :id="id" v-model="taken.bottle" :maxlength="60" placeholder="扫码或输入" @change="taken.bottle = labelOf(taken.bottle)" />
      <span v-if="bottleWarning(taken)" class="doubt" role="alert">{{ bottleWarning(taken) }}</span>
    </FormField>
    <FormField v-slot="{ id }" :field="`content.samples.${at}.seal`" label="封条号" required>
      <el-input :id="id" v-model="taken.seal" :maxlength="60" />
    </FormField>
    <FormField v-slot="{ id }" :field="`content.samples.${at}.at`" label="采样时间" required>
      <MomentPicker :id="id" :model-value="taken.at" :clearable="false" @update:model-value="moment => { taken.at = moment ?? taken.at }" />
    </FormField>
    <FormField v-slot="{ id }" :field="`content.samples.${at}.point`" label="采样点位" required>
      <el-select :id="id" :model-value="taken.point" filterable allow-create default-first-option placeholder="选择排放口，或输入点位"
        @update:model-value="(point: string) => choosePoint(taken, point)">
        <el-option v-for="one in choices?.outlets" :key="one.id" :value="one.name" />
      </el-select>
    </FormField>
    <FormField v-slot="{ id }" :field="`content.samples.${at}.factors`" label="监测项目" required>
      <el-select :id="id" :model-value="splitNames(taken.factors)" multiple filterable allow-create default-first-option :reserve-keyword="false"
        placeholder="选择或输入" @update:model-value="(names: string[]) => { taken.factors = names.join('、') }"
        :options="optionsOf(listFactors(choices, outletOf(taken)))" />
    </FormField>
    <template v-if="taken.details">
      <FormField v-slot="{ id }" :field="`content.samples.${at}.method`" label="采样方式">
        <el-select :id="id" :model-value="taken.details.method" @update:model-value="(method: string) => chooseMethod(taken, method)"
          :options="listMethods(choices, outletOf(taken))" :props="{ value: 'id', label: 'name' }" />
      </FormField>
      <FormField v-slot="{ id }" :field="`content.samples.${at}.count`" label="样品数">
        <el-input-number :id="id" v-model="taken.details.count" :min="1" :max="1000" :precision="0" :value-on-clear="1" />
      </FormField>
      <FormField v-slot="{ id }" :field="`content.samples.${at}.container`" label="容器">
        <el-select :id="id" v-model="taken.details.container" filterable allow-create :options="optionsOf(containers)" />
      </FormField>
      <FormField v-slot="{ id }" :field="`content.samples.${at}.preservative`" label="保存方法">
        <el-select :id="id" :model-value="splitNames(taken.details.preservative)" multiple filterable allow-create
          @update:model-value="(names: string[]) => { taken.details!.preservative = names.join('、') }" :options="optionsOf(preservatives)" />
      </FormField>
      <FormField v-slot="{ id }" :field="`content.samples.${at}.flow`" label="流量">
        <el-input :id="id" v-model="taken.details.flow" :maxlength="60" placeholder="例如：3.5 m³/h" />
      </FormField>
      <FormField v-if="outletOf(taken)?.element !== 'air'" v-slot="{ id }" :field="`content.samples.${at}.dailyTonnes`" label="日排水量（吨）">
        <el-input-number :id="id" v-model="taken.details.dailyTonnes" :min="0" :controls="false" :value-on-clear="null" />
      </FormField>
      <FormField v-slot="{ id }" :field="`content.samples.${at}.attendance`" label="当事人是否在场">
        <el-select :id="id" v-model="taken.details.attendance" :options="optionsOf(words.Attendance)" />
      </FormField>
      <FormField v-if="taken.details.attendance !== 'nobody'" v-slot="{ id }" :field="`content.samples.${at}.attended`" label="在场人或者见证人" required>
        <el-input :id="id" v-model="taken.details.attended" :maxlength="100" />
      </FormField>
    </template>
  </fieldset>
  <el-button size="large" class="add" @click="addSample">登记一个样品</el-button>
</template>

<style scoped>
fieldset {
  display: grid; grid-template-columns: repeat(auto-fill, minmax(220px, 1fr)); gap: var(--gap-3); min-width: 0; margin: 0; padding: var(--gap-3);
  border: 1px solid var(--line); border-radius: var(--radius);
}
legend { padding: 0 var(--gap-2); font-weight: 600; }
.doubt { color: var(--overdue-text); font-size: 14px; }
.add { align-self: flex-start; }
</style>
