<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { call } from '@/api/client'
import FormField from '@/ui/FormField.vue'
import FormPage from '@/ui/FormPage.vue'
import { showSuccess } from '@/ui/feedback'
import { plainText, today } from '@/ui/format'
import { editionWord, monitorStates, savedText, type Monitor, type MonitorForm, type Source } from './source'

const props = defineProps<{
  source: Source
  monitor?: Monitor
  /** The details that an unregistered logger has sent about itself. */
  heard?: { mn: string, password: string | null, systemType: string }
}>()
const emit = defineEmits<{ saved: [id: string], cancel: [] }>()

const existing = props.monitor
const type = existing?.systemType ?? (props.heard?.systemType || '31')
const model = ref({
  outletId: '',
  from: today(),
  lastDay: existing?.bindings.map(one => one.until ?? today()).sort().at(-1) ?? '',
  monitor: {
    mn: existing?.mn ?? props.heard?.mn ?? '', name: existing?.name ?? '', password: props.heard?.password ?? null, edition: existing?.edition ?? 'auto',
    medium: existing?.medium ?? (['21', '32'].includes(type) ? 'water' : 'air'), systemType: type, crcMode: existing?.crcMode ?? 'standard',
    acceptWrongLength: existing?.acceptWrongLength ?? false, acceptWrongPassword: existing?.acceptWrongPassword ?? false,
    rtdInterval: existing?.rtdInterval ?? 60, minInterval: existing?.minInterval ?? 10, dataTimeIsPeriodEnd: existing?.dataTimeIsPeriodEnd ?? false,
    state: existing?.state ?? 'active', successorId: existing?.successorId ?? null, maker: existing?.maker ?? '', model: existing?.model ?? '',
    version: existing?.version ?? 0, key: null,
  } as MonitorForm,
})
const form = () => model.value.monitor
const medium = computed({ get: () => form().medium ?? 'air', set: existing => { form().medium = existing } })
const syncSystemType = () => { form().systemType = form().medium === 'water' ? '32' : '31' }
/** Scrapping a logger or naming its successor ends its bindings. Later corrections are made in the table of loggers. */
const endsBindings = computed(() => {
  const { state, successorId } = form()
  if (!existing?.bindings.length || state === 'active' || (state !== 'retired' && !successorId)) return false
  return existing.bindings.some(one => !one.until) || Boolean(successorId && successorId !== existing.successorId)
})
let savedId = props.monitor?.id ?? ''

// An outlet created while this form is open is selected for this logger.
watch(() => props.source.outlets, (outlets, before) => {
  const newOutlet = outlets.find(one => !before.some(other => other.id === one.id))
  if (newOutlet && newOutlet.medium === form().medium) model.value.outletId = newOutlet.id
})

async function save() {
  const saved = props.monitor
    ? await call('PUT', `/api/monitors/${props.monitor.id}`, { ...form(), lastDay: endsBindings.value ? model.value.lastDay : null })
    : await call('POST', `/api/sources/${props.source.id}/monitors`, {
        monitor: form(),
        outletId: model.value.outletId || null,
        from: model.value.from || null,
      })
  savedId = saved.id
  showSuccess(savedText(saved, '已保存监测设备'))
}
</script>

<template>
  <FormPage v-model="model" name="" :save="save" :next="monitor ? undefined : '登记后，隔离区中此 MN 的报文自动重放入库。'" @saved="emit('saved', savedId)"
    @cancel="emit('cancel')">
    <FormField v-slot="{ id }" field="mn" label="设备标识（MN）" required hint="与报文中的 MN 一致：24 位，旧设备 1 到 32 位。">
      <el-input :id="id" v-model="model.monitor.mn" maxlength="40" />
    </FormField>
    <FormField v-slot="{ id }" field="name" label="名称" required><el-input :id="id" v-model="model.monitor.name" maxlength="100" /></FormField>
    <FormField v-slot="{ id }" field="password" label="访问密码（PW）" :required="!monitor" :hint="monitor ? '已加密保存，不显示；不改请留空。' : '加密保存。'">
      <el-input :id="id" :model-value="model.monitor.password ?? ''" :disabled="model.monitor.password === ''" autocomplete="off" maxlength="64"
        @update:model-value="text => { model.monitor.password = text || null }" />
      <el-checkbox :model-value="model.monitor.password === ''" @change="on => { model.monitor.password = on ? '' : null }">该设备的报文不带密码</el-checkbox>
    </FormField>
    <FormField v-if="model.monitor.edition === 'auto' || model.monitor.edition === 'edition2025'" v-slot="{ id }" field="key" label="加密密钥（HJ 212-2025）"
      :hint="monitor?.hasKey ? '已加密保存，不再显示。现场改了密钥才在这里填写，留空不改；远程更换请到“联网传输 › 加密密钥”。' : 'SM4 密钥：32 位十六进制数，或 16 位字母、数字；不加密的设备留空。'">
      <el-input :id="id" :model-value="model.monitor.key ?? ''" autocomplete="off" maxlength="32"
        @update:model-value="text => { model.monitor.key = text || null }" />
      <el-checkbox v-if="monitor?.hasKey" :model-value="model.monitor.key === ''" @change="on => { model.monitor.key = on ? '' : null }">
        不再使用密钥（删除）
      </el-checkbox>
    </FormField>
    <FormField field="medium" label="介质" required>
      <el-radio-group aria-label="介质" v-model="medium" @change="syncSystemType">
        <el-radio value="air">废气</el-radio>
        <el-radio value="water">废水</el-radio>
      </el-radio-group>
    </FormField>
    <template v-if="!monitor">
      <FormField v-slot="{ id }" field="outletId" label="代表的排放口">
        <el-select :id="id" v-model="model.outletId" clearable placeholder="暂不绑定">
          <el-option v-for="outlet in source.outlets.filter(one => !one.closed && one.medium === model.monitor.medium)" :key="outlet.id" :value="outlet.id"
            :label="`${outlet.code} ${plainText(outlet.name)}`" />
        </el-select>
        <slot name="outlet" />
      </FormField>
      <FormField v-if="model.outletId" v-slot="{ id }" field="from" label="起始日期">
        <el-date-picker :id="id" v-model="model.from" value-format="YYYY-MM-DD" />
      </FormField>
    </template>
    <FormField v-slot="{ id }" field="edition" label="协议版本">
      <el-select :id="id" v-model="model.monitor.edition"><el-option v-for="(word, key) in editionWord" :key="key" :value="key" :label="word" /></el-select>
    </FormField>
    <FormField v-slot="{ id }" field="systemType" label="系统编码（ST）" hint="与报文中的 ST 一致：废气 31，废水 32；编码表以外的也可以。">
      <el-input :id="id" v-model="model.monitor.systemType" maxlength="3" />
    </FormField>
    <FormField v-slot="{ id }" field="rtdInterval" label="实时数据间隔（秒）">
      <el-input-number :id="id" v-model="model.monitor.rtdInterval" :min="30" :max="3600" :controls="false" />
    </FormField>
    <FormField v-slot="{ id }" field="minInterval" label="分钟数据间隔（分钟）">
      <el-input-number :id="id" v-model="model.monitor.minInterval" :min="1" :max="60" :controls="false" />
    </FormField>
    <FormField field="leniencies" label="宽限" hint="只对确认过的设备放开，每条报文仍记下发现的问题。">
      <el-checkbox v-model="model.monitor.acceptWrongLength">接受长度字段有误、校验正确的报文</el-checkbox>
      <el-checkbox v-model="model.monitor.acceptWrongPassword">接受密码不符的报文</el-checkbox>
      <el-checkbox :model-value="model.monitor.crcMode === 'allowModbus'" @change="on => { model.monitor.crcMode = on ? 'allowModbus' : 'standard' }">
        接受 Modbus 算法的校验码
      </el-checkbox>
      <el-checkbox v-model="model.monitor.dataTimeIsPeriodEnd">该设备以时段结束时刻标注数据时间</el-checkbox>
    </FormField>
    <FormField v-if="monitor" field="state" label="状态" hint="停用或报废的设备仍会应答并留存报文，但不形成数据。">
      <el-radio-group aria-label="状态" v-model="model.monitor.state">
        <el-radio v-for="(state, key) in monitorStates" :key="key" :value="key">{{ state.word }}</el-radio>
      </el-radio-group>
    </FormField>
    <FormField v-if="monitor && model.monitor.state !== 'active'" v-slot="{ id }" field="successorId" label="接替设备" hint="由它接着代表本设备的排放口；请先登记新设备。">
      <el-select :id="id" v-model="model.monitor.successorId" clearable placeholder="无">
        <el-option v-for="other in source.monitors.filter(one => one.id !== monitor!.id)" :key="other.id" :value="other.id"
          :label="`${other.mn} ${plainText(other.name)}`" />
      </el-select>
    </FormField>
    <FormField v-if="endsBindings" v-slot="{ id }" field="lastDay" label="绑定终止日期" required hint="本设备代表排放口的最后一天，可以是过去的日期。接替设备自次日起绑定。">
      <el-date-picker :id="id" v-model="model.lastDay" value-format="YYYY-MM-DD" :clearable="false" />
    </FormField>
    <FormField v-slot="{ id }" field="maker" label="厂家"><el-input :id="id" v-model="model.monitor.maker" maxlength="100" /></FormField>
    <FormField v-slot="{ id }" field="model" label="型号"><el-input :id="id" v-model="model.monitor.model" maxlength="100" /></FormField>
  </FormPage>
</template>
