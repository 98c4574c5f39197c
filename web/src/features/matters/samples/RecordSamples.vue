<script setup lang="ts">
import type { Schemas } from '@/api/served'
import FormField from '@/ui/FormField.vue'
import MomentPicker from '@/ui/MomentPicker.vue'
import { isoText } from '@/ui/format'
import { bottleOf, isMistyped } from './labels'

type Sample = Schemas['SampleTaken']

/** Edits the samples of an open record, one bottle per row. The value is null when there are no samples, so that such a record's content stays unchanged. */
const samples = defineModel<Sample[] | null | undefined>({ required: true })

function addSample() {
  const all = samples.value ?? []
  samples.value = [...all, { bottle: '', seal: '', point: all[all.length - 1]?.point ?? '', factors: '', at: isoText(Math.floor(Date.now() / 1000) * 1000) }]
}
function removeSample(sample: Sample) {
  const rest = samples.value!.filter(each => each !== sample)
  samples.value = rest.length ? rest : null
}
function bottleWarning(sample: Sample) {
  const code = bottleOf(sample.bottle)
  if (isMistyped(code)) return '校验位不对，请对照标签核对'
  return code && samples.value!.some(other => other !== sample && bottleOf(other.bottle) === code) ? '与另一个样品的瓶号相同' : ''
}
</script>

<template>
  <fieldset v-for="(taken, at) in samples" :key="at">
    <legend>样品 {{ at + 1 }} <button type="button" class="as-link" @click="removeSample(taken)">删除</button></legend>
    <FormField v-slot="{ id }" :field="`content.samples.${at}.bottle`" label="瓶号" required>
      <el-input :id="id" v-model="taken.bottle" :maxlength="60" placeholder="扫码或输入" @change="taken.bottle = bottleOf(taken.bottle)" />
      <span v-if="bottleWarning(taken)" class="doubt" role="alert">{{ bottleWarning(taken) }}</span>
    </FormField>
    <FormField v-slot="{ id }" :field="`content.samples.${at}.seal`" label="封条号" required>
      <el-input :id="id" v-model="taken.seal" :maxlength="60" />
    </FormField>
    <FormField v-slot="{ id }" :field="`content.samples.${at}.at`" label="采样时间" required>
      <MomentPicker :id="id" :model-value="taken.at" :clearable="false" @update:model-value="moment => { taken.at = moment ?? taken.at }" />
    </FormField>
    <FormField v-slot="{ id }" :field="`content.samples.${at}.point`" label="采样点位" required>
      <el-input :id="id" v-model="taken.point" :maxlength="100" placeholder="例如：废水总排口" />
    </FormField>
    <FormField v-slot="{ id }" :field="`content.samples.${at}.factors`" label="监测项目" required>
      <el-input :id="id" v-model="taken.factors" :maxlength="200" placeholder="例如：化学需氧量、氨氮" />
    </FormField>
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
