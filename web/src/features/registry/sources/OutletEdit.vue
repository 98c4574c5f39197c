<script setup lang="ts">
import { computed, ref } from 'vue'
import { call } from '@/api/client'
import { flowStates, type FlowState } from '@/features/monitoring/amounts/flowState'
import FormField from '@/ui/FormField.vue'
import FormPage from '@/ui/FormPage.vue'
import { act, sayDone } from '@/ui/say'
import { datumWord, savedText, type Outlet, type OutletForm } from './source'

const props = defineProps<{ enterprise: string, outlet?: Outlet }>()
const emit = defineEmits<{ saved: [], cancel: [] }>()

const now = props.outlet
const model = ref<OutletForm>({
  code: now?.code ?? '', name: now?.name ?? '', medium: now?.medium ?? 'air', referenceOxygen: now?.referenceOxygen ?? null,
  builtOn: now?.builtOn ?? null, traits: [...(now?.traits ?? [])], longitude: now?.longitude ?? null, latitude: now?.latitude ?? null,
  datum: 'cgcs2000', coordinateConfirmed: false, closed: now?.closed ?? false, note: now?.note ?? '', version: now?.version ?? 0,
})
const medium = computed({ get: () => model.value.medium ?? 'air', set: now => { model.value.medium = now } })
const traits: Record<string, string> = { 'ammonia-reductant': '使用氨水或尿素脱硝', 'w-flame': 'W型火焰炉膛锅炉', 'existing-cfb': '现有循环流化床锅炉', 'wax-printing': '蜡染' }

/** Asked of a new gas outlet. One of which it is not known yet becomes a to-do as soon as it has a logger. */
const flow = ref<FlowState | 'unknown'>()
const asksFlow = computed(() => !props.outlet && medium.value === 'air')
const check = () => ({ flow: asksFlow.value && !flow.value ? ['请选择流量的状态，或选择“暂不清楚或不监测流量”。'] : undefined })

async function save() {
  const saved = props.outlet
    ? await call('PUT', `/api/outlets/${props.outlet.id}`, model.value)
    : await call('POST', `/api/sources/${props.enterprise}/outlets`, model.value)
  const state = flow.value
  if (asksFlow.value && state && state !== 'unknown') await act(() => call('POST', '/api/amounts/flow-basis', { outletId: saved.id, state }))
  sayDone(savedText(saved, '已保存排放口'))
}
</script>

<template>
  <FormPage v-model="model" :name="outlet ? `outlet.${outlet.id}` : `outlet.new.${enterprise}`" :save="save" :check="check"
    @saved="emit('saved')" @cancel="emit('cancel')">
    <FormField field="medium" label="介质" required :hint="outlet ? '登记后不能更改，历史数据依它解释。' : undefined">
      <el-radio-group aria-label="介质" v-model="medium" :disabled="outlet !== undefined">
        <el-radio value="air">废气</el-radio>
        <el-radio value="water">废水</el-radio>
      </el-radio-group>
    </FormField>
    <FormField v-slot="{ id }" field="code" label="排放口编号" required :hint="model.medium === 'air' ? '如 DA001' : '如 DW001'">
      <el-input :id="id" v-model="model.code" maxlength="10" />
    </FormField>
    <FormField v-slot="{ id }" field="name" label="名称" required><el-input :id="id" v-model="model.name" maxlength="100" /></FormField>
    <FormField v-if="model.medium === 'air'" v-slot="{ id }" field="referenceOxygen" label="基准氧含量（%）" hint="需要折算的排气筒填写，如垃圾焚烧 11。">
      <el-input-number :id="id" v-model="model.referenceOxygen" :precision="1" :controls="false" />
    </FormField>
    <FormField v-if="asksFlow" field="flow" label="数采仪上报的流量" required hint="见验收报告或数采仪的设置。登记之前不计算排气量。">
      <el-radio-group v-model="flow" aria-label="数采仪上报的流量">
        <el-radio v-for="(word, key) in flowStates" :key="key" :value="key">{{ word }}</el-radio>
        <el-radio value="unknown">暂不清楚或不监测流量</el-radio>
      </el-radio-group>
    </FormField>
    <FormField v-slot="{ id }" field="builtOn" label="建成日期" hint="有的限值按建设时间区分。">
      <el-date-picker :id="id" v-model="model.builtOn" value-format="YYYY-MM-DD" />
    </FormField>
    <FormField v-slot="{ id }" field="traits" label="工艺特征" hint="部分限值只对这些工艺适用。">
      <el-select :id="id" v-model="model.traits" multiple placeholder="无">
        <el-option v-for="(word, key) in traits" :key="key" :value="key" :label="word" />
      </el-select>
    </FormField>
    <FormField field="longitude" label="坐标" hint="十进制度。">
      <div class="place">
        <el-input-number v-model="model.longitude" :precision="6" :controls="false" placeholder="经度" aria-label="经度" />
        <el-input-number v-model="model.latitude" :precision="6" :controls="false" placeholder="纬度" aria-label="纬度" />
        <el-select v-model="model.datum" aria-label="坐标系"><el-option v-for="(word, key) in datumWord" :key="key" :value="key" :label="word" /></el-select>
      </div>
      <el-checkbox v-model="model.coordinateConfirmed">坐标已核实（在区划边界之外时需要）</el-checkbox>
    </FormField>
    <FormField v-slot="{ id }" field="note" label="备注"><el-input :id="id" v-model="model.note" type="textarea" :rows="2" maxlength="1000" /></FormField>
    <el-checkbox v-if="outlet" v-model="model.closed">已关闭，不再使用</el-checkbox>
  </FormPage>
</template>

<style scoped>
.place { display: flex; flex-wrap: wrap; gap: var(--gap-2); }
.place .el-select { width: 210px; }
</style>
