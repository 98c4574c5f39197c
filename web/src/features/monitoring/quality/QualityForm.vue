<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { call, get } from '@/api/client'
import type { Schemas, StoredFile } from '@/api/served'
import ActionDialog from '@/ui/ActionDialog.vue'
import FileUpload from '@/ui/FileUpload.vue'
import FormField from '@/ui/FormField.vue'
import MomentPicker from '@/ui/MomentPicker.vue'
import { perform } from '@/ui/feedback'
import { DAY, isoText } from '@/ui/format'
import type { OutletQuality } from './quality'

/** 登记质控记录: outlet, factor and kind decide which figures are asked for. */
const props = defineProps<{ own: boolean }>()
const open = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ done: [] }>()

type Source = Schemas['QueryReadingsSourceChoice']
type Entry = Omit<Schemas['EnterCheckRequest'], 'fileIds'> & { files: StoredFile[] }
const blank = (): Entry => ({
  outletId: '', factor: '', kind: 'calibration', madeOn: '', zeroDrift: null, spanDrift: null, relativeError: null, worker: '', note: '',
  files: [],
})
const model = ref(blank())
const outlets = ref<Source[]>([])
const rule = ref<OutletQuality>()
const factors = ref<{ code: string, name: string }[]>([])

async function searchOutlets(text: string) { outlets.value = (await get('/api/readings/sources', { q: text })).slice(0, 40) }
watch(open, now => { if (now) { model.value = blank(); void searchOutlets('') } })
watch(() => model.value.outletId, async outletId => {
  rule.value = undefined
  if (!outletId) return
  rule.value = await perform(() => get(`/api/quality-checks/outlets/${outletId}`))
  const series = await perform(() => get('/api/readings/series', { outlet: outletId, kind: 'day', from: isoText(Date.now() - DAY), to: isoText() }))
  const knownFactors = new Set(rule.value?.figures.map(one => one.factor))
  factors.value = (series?.factors ?? []).filter(one => knownFactors.has(one.code)).map(one => ({ code: one.code, name: one.name }))
})
const isWater = computed(() => rule.value?.medium === 'water')
const figures = computed(() => (rule.value?.figures ?? []).filter(one => one.factor === model.value.factor && one.kind === model.value.kind))
const figureFor = (measure: string) => figures.value.find(one => one.measure === measure)
function save() {
  const { files, ...entered } = model.value
  return call('POST', props.own ? '/api/quality-checks/own' : '/api/quality-checks', { ...entered, fileIds: files.map(file => file.id) })
}
</script>

<template>
  <ActionDialog v-model="model" v-model:open="open" title="登记质控记录" verb="登记" :next="own ? '提交后由生态环境部门审核，采纳后生效。' : '登记后即时生效；失控的，期间数据不参与判定，排放量按失控替代。'"
    :save="save"
    @done="emit('done')">
    <FormField v-slot="{ id }" field="outletId" label="排放口" required>
      <el-select :id="id" v-model="model.outletId" filterable remote :remote-method="searchOutlets" placeholder="输入企业或排放口名称">
        <el-option v-for="one in outlets" :key="one.outletId" :value="one.outletId" :label="`${one.enterprise} ${one.outlet}`" />
      </el-select>
    </FormField>
    <FormField v-slot="{ id }" field="factor" label="因子" required>
      <el-select :id="id" v-model="model.factor" :disabled="!rule" placeholder="先选择排放口">
        <el-option v-for="one in factors" :key="one.code" :value="one.code" :label="one.name" />
      </el-select>
    </FormField>
    <FormField field="kind" label="类型" required>
      <el-radio-group v-model="model.kind">
        <el-radio-button value="calibration">{{ isWater ? '标样核查' : '校准' }}</el-radio-button>
        <el-radio-button value="verification">{{ isWater ? '实际水样比对' : '校验' }}</el-radio-button>
      </el-radio-group>
    </FormField>
    <FormField v-slot="{ id }" field="madeOn" label="时间" required>
      <MomentPicker :id="id" v-model="model.madeOn" placeholder="开始校准或者比对的时间" />
    </FormField>
    <FormField v-if="figureFor('zeroDrift')" v-slot="{ id }" field="zeroDrift"
      :label="`${figureFor('zeroDrift')!.name}（%，合格±${figureFor('zeroDrift')!.allowed}，失控±${figureFor('zeroDrift')!.control}）`">
      <el-input-number :id="id" v-model="model.zeroDrift" :precision="2" :step="0.1" />
    </FormField>
    <FormField v-if="figureFor('spanDrift')" v-slot="{ id }" field="spanDrift"
      :label="`${figureFor('spanDrift')!.name}（%，合格±${figureFor('spanDrift')!.allowed}，失控±${figureFor('spanDrift')!.control}）`">
      <el-input-number :id="id" v-model="model.spanDrift" :precision="2" :step="0.1" />
    </FormField>
    <FormField v-if="figureFor('relativeError')" v-slot="{ id }" field="relativeError"
      :label="`${figureFor('relativeError')!.name}（%，合格±${figureFor('relativeError')!.allowed}）`">
      <el-input-number :id="id" v-model="model.relativeError" :precision="2" :step="0.5" />
    </FormField>
    <FormField v-slot="{ id }" field="worker" label="操作人员" required><el-input :id="id" v-model="model.worker" maxlength="30" /></FormField>
    <FormField v-slot="{ id }" field="note" label="备注">
      <el-input :id="id" v-model="model.note" type="textarea" :rows="2" maxlength="500" placeholder="标准物质编号、仪器、调整情况" />
    </FormField>
    <FormField v-slot="{ id }" field="fileIds" label="附件" hint="校准、比对的原始记录，标准物质证书，现场照片。"><FileUpload :id="id" v-model="model.files" /></FormField>
  </ActionDialog>
</template>
