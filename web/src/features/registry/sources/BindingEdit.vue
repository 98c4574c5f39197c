<script setup lang="ts">
import { ref } from 'vue'
import { call } from '@/api/client'
import FormField from '@/ui/FormField.vue'
import FormPage from '@/ui/FormPage.vue'
import { plainText, today } from '@/ui/format'
import type { Monitor, Outlet } from './source'

const props = defineProps<{ monitor: Monitor, outlets: readonly Outlet[] }>()
const emit = defineEmits<{ saved: [], cancel: [] }>()
const model = ref({ outletId: '', record: true, from: today(), until: '' })

const save = () =>
  call('POST', `/api/monitors/${props.monitor.id}/bindings`, {
    outletId: model.value.outletId, codes: [], record: model.value.record, from: model.value.from, until: model.value.until || null,
    version: props.monitor.version,
  })
</script>

<template>
  <FormPage v-model="model" name="" :save="save" verb="绑定" next="自起始日期起，该设备的数据记在此排放口名下。" @saved="emit('saved')" @cancel="emit('cancel')">
    <FormField v-slot="{ id }" field="outletId" label="排放口" required>
      <el-select :id="id" v-model="model.outletId" placeholder="请选择">
        <el-option v-for="outlet in outlets.filter(one => !one.closed && one.medium === monitor.medium)" :key="outlet.id" :value="outlet.id"
          :label="`${outlet.code} ${plainText(outlet.name)}`" />
      </el-select>
    </FormField>
    <FormField v-slot="{ id }" field="from" label="起始日期" required><el-date-picker :id="id" v-model="model.from" value-format="YYYY-MM-DD" /></FormField>
    <FormField v-slot="{ id }" field="until" label="终止日期" hint="不填为长期。"><el-date-picker :id="id" v-model="model.until" value-format="YYYY-MM-DD" /></FormField>
    <FormField field="record" label="用途">
      <el-radio-group aria-label="用途" v-model="model.record">
        <el-radio :value="true">主用（以它的数据为准）</el-radio>
        <el-radio :value="false">备用（主用设备缺数时采用）</el-radio>
      </el-radio-group>
    </FormField>
  </FormPage>
</template>
