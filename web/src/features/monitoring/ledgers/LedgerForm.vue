<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { call, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import { dayOfCell, today } from '@/ui/format'
import type { LedgerRow } from './ledger'

/** 填报台账, or 更正 of a row: the figures of one outlet and day. */
const props = defineProps<{ row?: LedgerRow }>()
const open = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ done: [] }>()

type Source = Schemas['QueryReadingsSourceChoice']
const blank = () => ({
  outletId: props.row?.outletId ?? '', day: props.row?.day ?? today(-1), coalTonnes: props.row?.coalTonnes ?? undefined,
  sulfurPercent: props.row?.sulfurPercent ?? undefined, efficiencyPercent: props.row?.efficiencyPercent ?? undefined,
  waterIn: props.row?.waterIn ?? undefined, demandIn: props.row?.demandIn ?? undefined, note: props.row?.note ?? '', reason: '',
})
const model = ref(blank())
const outlets = ref<Source[]>([])
// An outlet with two loggers is listed only once.
async function searchOutlets(text: string) {
  const found = await get('/api/readings/sources', { q: text })
  outlets.value = [...new Map(found.map(one => [one.outletId, one])).values()].slice(0, 40)
  if (!text && outlets.value.length === 1) model.value.outletId ||= outlets.value[0]!.outletId
}
watch(open, now => { if (now) { model.value = blank(); if (!props.row) void searchOutlets('') } }, { immediate: true })

const medium = computed(() => props.row?.medium ?? outlets.value.find(one => one.outletId === model.value.outletId)?.medium)
const isWater = computed(() => medium.value === 'water')
const isGas = computed(() => medium.value === 'air')
function enteredFigures() {
  const { coalTonnes, sulfurPercent, efficiencyPercent, waterIn, demandIn, note } = model.value
  return isWater.value ? { waterIn, demandIn, note } : { coalTonnes, sulfurPercent, efficiencyPercent, note }
}
const save = () => (props.row
  ? call('POST', `/api/ledgers/${props.row.id}/correct`, { ...enteredFigures(), version: props.row.version, reason: model.value.reason })
  : call('POST', '/api/ledgers', { ...enteredFigures(), outletId: model.value.outletId, day: model.value.day }))
</script>

<template>
  <ActionDialog v-model="model" v-model:open="open" :title="row ? `更正${row.outletName} ${row.day} 的台账` : '填报台账'" :verb="row ? '更正' : '填报'"
    :next="row ? '原数值、更正人、时间和理由留存并记入干预留痕；该日重新衡算。' : '与当日自动监测的排放量衡算，结果在“物料衡算”中查看。'" :save="save" @done="emit('done')">
    <template v-if="!row">
      <FormField v-slot="{ id }" field="outletId" label="排放口" required>
        <el-select :id="id" v-model="model.outletId" filterable remote :remote-method="searchOutlets" placeholder="输入企业或排放口名称">
          <el-option v-for="one in outlets" :key="one.outletId" :value="one.outletId" :label="`${one.enterprise} ${one.outlet}`" />
        </el-select>
      </FormField>
      <FormField v-slot="{ id }" field="day" label="日期" required>
        <el-date-picker :id="id" v-model="model.day" type="date" value-format="YYYY-MM-DD" :disabled-date="(day: Date) => dayOfCell(day) > today(-1)" />
      </FormField>
    </template>
    <template v-if="isGas">
      <FormField v-slot="{ id }" field="coalTonnes" label="燃煤量（t）" required>
        <el-input-number :id="id" v-model="model.coalTonnes" :min="0" :precision="2" :controls="false" />
      </FormField>
      <FormField v-slot="{ id }" field="sulfurPercent" label="收到基全硫分（%）" required>
        <el-input-number :id="id" v-model="model.sulfurPercent" :min="0" :max="10" :precision="3" :controls="false" />
      </FormField>
      <FormField v-slot="{ id }" field="efficiencyPercent" label="脱硫效率（%）" required hint="没有脱硫设施的填0。">
        <el-input-number :id="id" v-model="model.efficiencyPercent" :min="0" :max="99.99" :precision="2" :controls="false" />
      </FormField>
    </template>
    <template v-if="isWater">
      <FormField v-slot="{ id }" field="waterIn" label="进水量（m³）">
        <el-input-number :id="id" v-model="model.waterIn" :min="0" :precision="1" :controls="false" />
      </FormField>
      <FormField v-slot="{ id }" field="demandIn" label="进水化学需氧量（mg/L）" hint="当日混合样的化验值；登记了进水口监测的，以监测数据为准。">
        <el-input-number :id="id" v-model="model.demandIn" :min="0" :precision="1" :controls="false" />
      </FormField>
    </template>
    <FormField v-slot="{ id }" field="note" label="备注"><el-input :id="id" v-model="model.note" maxlength="500" placeholder="计量方式、煤种、化验单号" /></FormField>
    <FormField v-if="row" v-slot="{ id }" field="reason" label="更正理由" required>
      <el-input :id="id" v-model="model.reason" type="textarea" :rows="2" maxlength="500" show-word-limit placeholder="例如：化验室复核了入炉煤全硫分" />
    </FormField>
  </ActionDialog>
</template>
