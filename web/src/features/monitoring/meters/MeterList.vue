<script setup lang="ts">
import { ref, watch } from 'vue'
import { call, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { useDivisions } from '@/frame/divisions'
import { useSession } from '@/frame/session'
import ActionDialog from '@/ui/ActionDialog.vue'
import FirmPicker from '@/ui/FirmPicker.vue'
import FormField from '@/ui/FormField.vue'
import ListPage from '@/ui/ListPage.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import { kwText, meterKinds, type MeterRow } from './meter'

const session = useSession()
const divisions = useDivisions()
const ongoingViolations = useLoad(() => get('/api/meters/violations', { ...divisions.scope, state: 'goingOn', size: 1 }))
watch(() => divisions.scope, () => void ongoingViolations.reload())
useLive('meters', () => void ongoingViolations.reload())

const list = ref<{ reload: () => Promise<void> }>()
const open = ref(false)
const editedMeter = ref<MeterRow>()
const blank = (): Schemas['MeterForm'] => ({ enterpriseId: '', name: '', kind: 'production', ratedKw: 100, ctRatio: 1, mn: '', code: 'd', version: 0 })
const model = ref(blank())
function openForm(row?: MeterRow) {
  editedMeter.value = row
  model.value = row
    ? {
        enterpriseId: row.enterpriseId,
        name: row.name,
        kind: row.kind,
        ratedKw: row.ratedKw,
        ctRatio: row.ctRatio,
        mn: row.mn,
        code: row.code,
        version: row.version,
      }
    : blank()
  open.value = true
}
const save = () => (editedMeter.value ? call('PUT', `/api/meters/${editedMeter.value.id}`, model.value) : call('POST', '/api/meters', model.value))
</script>

<template>
  <ListPage ref="list" name="meters" path="/api/meters" search-for="企业、设备、MN" :row-path="row => `/meters/plants/${row.enterpriseId}`"
    :shows="['enterpriseName', 'name', 'kind', 'meterState', 'kw', 'ratedKw', 'at', 'code']" :looks="{ kw: { text: row => kwText(row.kw) } }"
    :empty="{ title: '暂无用电监控点', detail: '先登记企业的用电数采仪，再把每台生产、治理设施的设施编码登记成监控点，并设置联动关系。' }">
    <template #actions><el-button v-if="session.may('editSources')" type="primary" @click="openForm()">登记监控点</el-button></template>
    <template #above>
      <p v-for="one in ongoingViolations.data.value?.items" :key="one.id" class="going-on" role="status">
        <b>现在有 {{ ongoingViolations.data.value?.total }} 处治污设施未同步运行。</b>
        最近的是{{ plainText(one.enterpriseName) }}，已持续 {{ one.minutes }} 分钟。
        <RouterLink to="/meters/violations?state=goingOn">查看全部</RouterLink>
      </p>
    </template>
    <template #row-actions="{ row }">
      <button v-if="session.may('editSources')" type="button" class="as-link" @click.stop="openForm(row)">修改</button>
      <RouterLink v-else :to="`/meters/plants/${row.enterpriseId}`">曲线</RouterLink>
    </template>
  </ListPage>
  <ActionDialog v-model="model" v-model:open="open" :title="editedMeter ? `修改监控点：${editedMeter.name}` : '登记用电监控点'" :verb="editedMeter ? '保存' : '登记'"
    next="登记后每两分钟按新读数判断设备状态。"
    :save="save" @done="list?.reload()">
    <FormField v-if="!editedMeter" v-slot="{ id }" field="enterpriseId" label="企业" required>
      <FirmPicker :id="id" :model-value="model.enterpriseId" @update:model-value="firm => { model.enterpriseId = firm ?? '' }" />
    </FormField>
    <FormField v-slot="{ id }" field="name" label="设备名称" required><el-input :id="id" v-model="model.name" placeholder="例如：窑尾除尘风机" /></FormField>
    <FormField v-if="!editedMeter" v-slot="{ id }" field="kind" label="类别" required>
      <el-select :id="id" v-model="model.kind"><el-option v-for="(word, key) in meterKinds" :key="key" :value="key" :label="word.word" /></el-select>
    </FormField>
    <FormField v-slot="{ id }" field="ratedKw" label="额定功率（千瓦）" required>
      <el-input-number :id="id" v-model="model.ratedKw" :min="0.1" :max="100000" :controls="false" />
    </FormField>
    <FormField v-slot="{ id }" field="ctRatio" label="互感器变比" required hint="数采仪上报的已是一次侧功率的填1">
      <el-input-number :id="id" v-model="model.ctRatio" :min="0.01" :max="10000" :controls="false" />
    </FormField>
    <FormField v-slot="{ id }" field="mn" label="用电数采仪MN" required><el-input :id="id" v-model="model.mn" placeholder="已登记的24位设备唯一标识" /></FormField>
    <FormField v-slot="{ id }" field="code" label="设施编码" required hint="HJ 212-2025 的 d 编码，每台设备一个">
      <el-input :id="id" v-model="model.code" placeholder="例如：d10001" />
    </FormField>
  </ActionDialog>
</template>

<style scoped>
.going-on { padding: var(--gap-2) var(--gap-4); } .going-on b { color: var(--overdue-text); }
</style>
