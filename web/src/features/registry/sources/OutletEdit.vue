<script setup lang="ts">
import { computed, ref } from 'vue'
import { call } from '@/api/client'
import { flowStates, type FlowState } from '@/features/monitoring/amounts/flowState'
import { fieldsIn, ownField } from '@/ui/formOptions'
import RequestFields from '@/ui/RequestFields.vue'
import FormPage from '@/ui/FormPage.vue'
import { perform, showSuccess } from '@/ui/feedback'
import { datumWord, savedText, type Outlet, type OutletForm } from './source'

const props = defineProps<{ enterprise: string, outlet?: Outlet }>()
const emit = defineEmits<{ saved: [], cancel: [] }>()

const existing = props.outlet
const model = ref<OutletForm>({
  code: existing?.code ?? '', name: existing?.name ?? '', medium: existing?.medium ?? 'air', referenceOxygen: existing?.referenceOxygen ?? null,
  builtOn: existing?.builtOn ?? null, traits: [...(existing?.traits ?? [])], longitude: existing?.longitude ?? null, latitude: existing?.latitude ?? null,
  datum: 'cgcs2000', coordinateConfirmed: false, closed: existing?.closed ?? false, note: existing?.note ?? '', version: existing?.version ?? 0,
})
const medium = computed({ get: () => model.value.medium ?? 'air', set: existing => { model.value.medium = existing } })
const traits: Record<string, string> = {
  'ammonia-reductant': '使用氨水或尿素脱硝', 'w-flame': 'W型火焰炉膛锅炉', 'existing-cfb': '现有循环流化床锅炉', 'wax-printing': '蜡染',
  'coal-or-oil': '燃煤或燃油的炉窑', 'low-fluoride': '位于低氟地区',
}

/** The flow state, asked for a new gas outlet. An outlet whose flow state is still unknown gets a to-do as soon as it has a logger. */
const flow = ref<FlowState | 'unknown'>()
const asksFlow = computed(() => !props.outlet && medium.value === 'air')
const check = () => ({ flow: asksFlow.value && !flow.value ? ['请选择流量的状态，或选择“暂不清楚或不监测流量”。'] : undefined })

const fields = computed(() => fieldsIn({
  path: '/api/sources/{}/outlets',
  order: ['medium', 'code', 'name', 'referenceOxygen', 'flow', 'builtOn', 'traits', 'longitude'],
  adds: [
    ownField('flow', '数采仪上报的流量', 'radio', { hint: '见验收报告或数采仪的设置。登记之前不计算排气量。', when: () => asksFlow.value }),
    ownField('longitude', '坐标', 'number', { hint: '十进制度。', required: false }),
  ],
  overrides: {
    medium: { hint: existing ? '登记后不能更改，历史数据据此解释。' : '' },
    code: { hint: medium.value === 'air' ? '如 DA001' : '如 DW001' },
    referenceOxygen: medium.value === 'air' ? {} : null,
    traits: { kind: 'several', choices: traits },
  },
}))

async function save() {
  const saved = props.outlet
    ? await call('PUT', `/api/outlets/${props.outlet.id}`, model.value)
    : await call('POST', `/api/sources/${props.enterprise}/outlets`, model.value)
  const state = flow.value
  if (asksFlow.value && state && state !== 'unknown') await perform(() => call('POST', '/api/amounts/flow-basis', { outletId: saved.id, state }))
  showSuccess(savedText(saved, '已保存排放口'))
}
</script>

<template>
  <FormPage v-model="model" :name="outlet ? `outlet.${outlet.id}` : `outlet.new.${enterprise}`" :save="save" :check="check"
    @saved="emit('saved')" @cancel="emit('cancel')">
    <RequestFields v-model="model" :fields="fields">
      <template #medium>
        <el-radio-group v-model="medium" aria-label="介质" :disabled="outlet !== undefined">
          <el-radio value="air">废气</el-radio>
          <el-radio value="water">废水</el-radio>
        </el-radio-group>
      </template>
      <template #flow>
        <el-radio-group v-model="flow" aria-label="数采仪上报的流量">
          <el-radio v-for="(word, key) in flowStates" :key="key" :value="key">{{ word }}</el-radio>
          <el-radio value="unknown">暂不清楚或不监测流量</el-radio>
        </el-radio-group>
      </template>
      <template #longitude>
        <div class="place">
          <el-input-number v-model="model.longitude" :precision="6" :controls="false" placeholder="经度" aria-label="经度" />
          <el-input-number v-model="model.latitude" :precision="6" :controls="false" placeholder="纬度" aria-label="纬度" />
          <el-select v-model="model.datum" aria-label="坐标系"><el-option v-for="(word, key) in datumWord" :key="key" :value="key" :label="word" /></el-select>
        </div>
        <el-checkbox v-model="model.coordinateConfirmed">坐标已核实（在区划边界之外时需要）</el-checkbox>
      </template>
    </RequestFields>
    <el-checkbox v-if="outlet" v-model="model.closed">已关闭，不再使用</el-checkbox>
  </FormPage>
</template>

<style scoped>
.place { display: flex; flex-wrap: wrap; gap: var(--gap-2); }
.place .el-select { width: 210px; }
</style>
