<script setup lang="ts">
import { ref, watch } from 'vue'
import RequestForm from '@/ui/RequestForm.vue'
import { today } from '@/ui/format'
import OutletPicker from '../readings/OutletPicker.vue'
import type { LedgerRow } from './ledger'

/** 填报台账, or 更正 of a row: the figures of one outlet and day. */
const props = defineProps<{ row?: LedgerRow }>()
const open = defineModel<boolean>('open', { required: true })
const medium = ref<string>()
watch(open, () => { medium.value = props.row?.medium })
const [gas, water] = [{ required: true, when: () => medium.value === 'air' }, { when: () => medium.value === 'water' }]
const overrides = { coalTonnes: gas, sulfurPercent: gas, efficiencyPercent: gas, waterIn: water, demandIn: water, note: { empty: '' } }
</script>

<template>
  <RequestForm v-model:open="open" :path="row ? `/api/ledgers/${row.id}/correct` : '/api/ledgers'"
    :title="row ? `更正${row.outletName} ${row.day} 的台账` : '填报台账'" :verb="row ? '更正' : '填报'"
    :next="row ? '原数值、更正人、时间和理由留存并记入人工干预记录；该日重新衡算。' : '与当日自动监测的排放量衡算，结果在“物料衡算”中查看。'"
    :initial="{ day: today(-1), ...row, reason: '' }" :overrides="overrides" :order="['outletId', 'day', ...Object.keys(overrides)]"
    :extra-body="row && { version: row.version }">
    <template #outletId="{ id, values }"><OutletPicker :id="id" v-model="values.outletId as string" @chosen="outlet => { medium = outlet.medium }" /></template>
  </RequestForm>
</template>
