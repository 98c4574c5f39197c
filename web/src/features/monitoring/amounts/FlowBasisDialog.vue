<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { call } from '@/api/client'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import { flowStates, type FlowState } from './flowState'

/** Records one gas flow basis for one or more outlets. No state is preselected. */
const blankModel = () => ({ state: undefined as FlowState | undefined, fromOn: '', atmosphericPa: undefined as number | undefined, note: '' })
const model = ref(blankModel())
const outlets = shallowRef<string[]>([])
const open = ref(false)
let reloadCaller = () => Promise.resolve()

function begin(ids: string[], reload: () => Promise<void>) {
  [outlets.value, model.value, reloadCaller, open.value] = [ids, blankModel(), reload, true]
}
defineExpose({ begin })

/** Saves the outlets one after another. Those already saved remain saved if a later one is rejected. */
async function save() {
  const { state, fromOn, atmosphericPa, note } = model.value
  if (!state) return
  for (const outletId of outlets.value) {
    await call('POST', '/api/amounts/flow-basis', { outletId, state, fromOn: fromOn || null, atmosphericPa: state === 'actual' ? atmosphericPa : null, note })
    outlets.value = outlets.value.filter(one => one !== outletId)
  }
}
</script>

<template>
  <ActionDialog v-model="model" v-model:open="open" :title="outlets.length > 1 ? `登记流量基准（${outlets.length} 个排放口）` : '登记流量基准'" verb="登记"
    next="系统随后重新统计排放量，原结果留存。" :save="save" :check="now => ({ state: now.state ? undefined : ['请选择流量的状态。'] })" @done="reloadCaller()">
    <FormField field="state" label="数采仪上报的流量" required hint="见验收报告或数采仪的设置。">
      <el-radio-group v-model="model.state" aria-label="数采仪上报的流量">
        <el-radio-button v-for="(word, key) in flowStates" :key="key" :value="key">{{ word }}</el-radio-button>
      </el-radio-group>
    </FormField>
    <FormField v-slot="{ id }" field="fromOn" label="起始日期" hint="一直如此时无需填写。">
      <el-date-picker :id="id" v-model="model.fromOn" type="date" value-format="YYYY-MM-DD" />
    </FormField>
    <FormField v-if="model.state === 'actual'" v-slot="{ id }" field="atmosphericPa" label="当地平均大气压（Pa，数采仪不上报时用）">
      <el-input-number :id="id" v-model="model.atmosphericPa" :min="50000" :max="110000" :step="100" />
    </FormField>
    <FormField v-slot="{ id }" field="note" label="依据"><el-input :id="id" v-model="model.note" maxlength="200" placeholder="验收报告、数采仪设置" /></FormField>
  </ActionDialog>
</template>
