<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { call } from '@/api/client'
import RequestFields from '@/ui/RequestFields.vue'
import FormPage from '@/ui/FormPage.vue'
import { showSuccess } from '@/ui/feedback'
import { plainText, today } from '@/ui/format'
import { fieldsIn, ownField } from '@/ui/formOptions'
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
  mn: existing?.mn ?? props.heard?.mn ?? '', name: existing?.name ?? '', password: props.heard?.password ?? null, edition: existing?.edition ?? 'auto',
  medium: existing?.medium ?? (['21', '32'].includes(type) ? 'water' : 'air'), systemType: type, crcMode: existing?.crcMode ?? 'standard',
  acceptWrongLength: existing?.acceptWrongLength ?? false, acceptWrongPassword: existing?.acceptWrongPassword ?? false,
  rtdInterval: existing?.rtdInterval ?? 60, minInterval: existing?.minInterval ?? 10, dataTimeIsPeriodEnd: existing?.dataTimeIsPeriodEnd ?? false,
  state: existing?.state ?? 'active', successorId: existing?.successorId ?? null, maker: existing?.maker ?? '', model: existing?.model ?? '',
  version: existing?.version ?? 0, key: null, lastDay: existing?.bindings.map(one => one.until ?? today()).sort().at(-1) ?? null,
  outletId: '', from: today(),
} as MonitorForm & { outletId: string, from: string })
/** Scrapping a logger or naming its successor ends its bindings. Later corrections are made in the table of loggers. */
const endsBindings = computed(() => {
  const { state, successorId } = model.value
  if (!existing?.bindings.length || state === 'active' || (state !== 'retired' && !successorId)) return false
  return existing.bindings.some(one => !one.until) || Boolean(successorId && successorId !== existing.successorId)
})
let savedId = props.monitor?.id ?? ''

// An outlet created while this form is open is selected for this logger.
watch(() => props.source.outlets, (outlets, before) => {
  const newOutlet = outlets.find(one => !before.some(other => other.id === one.id))
  if (newOutlet && newOutlet.medium === model.value.medium) model.value.outletId = newOutlet.id
})

const fields = computed(() => fieldsIn({
  path: '/api/monitors/{}',
  adds: [
    ownField('password', '访问密码（PW）', 'text', { required: !existing, hint: existing ? '已加密保存，不显示；如不修改请留空。' : '加密保存。' }),
    ownField('key', '加密密钥（HJ 212-2025）', 'text', {
      required: false, when: () => model.value.edition === 'auto' || model.value.edition === 'edition2025',
      hint: existing?.hasKey ? '已加密保存，不再显示。现场改了密钥才在这里填写，留空不改；远程更换请到“联网传输 › 入网申请 › 加密密钥”。' : 'SM4 密钥：32 位十六进制数，或 16 位字母、数字；不加密的设备留空。',
    }),
    ownField('outletId', '代表的排放口', 'choice', { required: false, when: () => !existing }),
    ownField('from', '起始日期', 'day', { required: false, when: () => !existing && Boolean(model.value.outletId) }),
    ownField('leniencies', '宽限', 'checkboxes', { required: false, hint: '仅对已确认的设备开放，每条报文仍记录发现的问题。' }),
  ],
  overrides: {
    medium: { kind: 'radio', choices: { air: '废气', water: '废水' }, onChange: () => { model.value.systemType = model.value.medium === 'water' ? '32' : '31' } },
    state: existing ? { kind: 'radio', choices: Object.fromEntries(Object.entries(monitorStates).map(([key, { word }]) => [key, word])) } : null,
    edition: { choices: editionWord }, lastDay: { required: true, when: () => endsBindings.value },
    successorId: {
      choices: Object.fromEntries(props.source.monitors.filter(one => one.id !== existing?.id).map(one => [one.id, `${one.mn} ${plainText(one.name)}`])),
      when: () => model.value.state !== 'active',
    },
  },
  order: [
    'mn', 'name', 'password', 'key', 'medium', 'outletId', 'from', 'edition', 'systemType', 'rtdInterval', 'minInterval', 'leniencies', 'state',
    'successorId', 'lastDay',
  ],
}))

async function save() {
  const { outletId, from, lastDay, ...monitor } = model.value
  const saved = existing
    ? await call('PUT', `/api/monitors/${existing.id}`, { ...monitor, lastDay: endsBindings.value ? lastDay : null })
    : await call('POST', `/api/sources/${props.source.id}/monitors`, { monitor, outletId: outletId || null, from: from || null })
  savedId = saved.id
  showSuccess(savedText(saved, '已保存监测设备'))
}
</script>

<template>
  <FormPage v-model="model" name="" :save="save" :next="monitor ? undefined : '登记后，隔离区中此 MN 的报文自动重放入库。'" @saved="emit('saved', savedId)"
    @cancel="emit('cancel')">
    <RequestFields v-model="model" :fields="fields">
      <template #password="{ id }">
        <el-input :id="id" :model-value="model.password ?? ''" :disabled="model.password === ''" autocomplete="off" maxlength="64"
          @update:model-value="text => { model.password = text || null }" />
        <el-checkbox :model-value="model.password === ''" @change="on => { model.password = on ? '' : null }">该设备的报文不带密码</el-checkbox>
      </template>
      <template #key="{ id }">
        <el-input :id="id" :model-value="model.key ?? ''" autocomplete="off" maxlength="32" @update:model-value="text => { model.key = text || null }" />
        <el-checkbox v-if="monitor?.hasKey" :model-value="model.key === ''" @change="on => { model.key = on ? '' : null }">不再使用密钥（删除）</el-checkbox>
      </template>
      <template #outletId="{ id }">
        <el-select :id="id" v-model="model.outletId" clearable placeholder="暂不绑定">
          <el-option v-for="outlet in source.outlets.filter(one => !one.closed && one.medium === model.medium)" :key="outlet.id" :value="outlet.id"
            :label="`${outlet.code} ${plainText(outlet.name)}`" />
        </el-select>
        <slot name="outlet" />
      </template>
      <template #leniencies>
        <el-checkbox v-model="model.acceptWrongLength">接受长度字段有误、校验正确的报文</el-checkbox>
        <el-checkbox v-model="model.acceptWrongPassword">接受密码不符的报文</el-checkbox>
        <el-checkbox :model-value="model.crcMode === 'allowModbus'" @change="on => { model.crcMode = on ? 'allowModbus' : 'standard' }">
          接受 Modbus 算法的校验码
        </el-checkbox>
        <el-checkbox v-model="model.dataTimeIsPeriodEnd">该设备以时段结束时刻标注数据时间</el-checkbox>
      </template>
    </RequestFields>
  </FormPage>
</template>
