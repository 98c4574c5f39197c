<script setup lang="ts">
import { ref } from 'vue'
import { call, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { useSession } from '@/frame/session'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import ListPage from '@/ui/ListPage.vue'

const session = useSession()

type Source = Schemas['QueryReadingsSourceChoice']
const list = ref<{ reload: () => Promise<void> }>()
const isDialogOpen = ref(false)
const blank = (): Schemas['RegisterSamplerForm'] => ({ outletId: '', mn: '', name: '总排口自动采样器', bottles: 24, volumeMl: 1000, automatic: true, version: 0 })
const model = ref(blank())
const outlets = ref<Source[]>([])
async function searchOutlets(text: string) { outlets.value = (await get('/api/readings/sources', { q: text })).filter(one => one.medium === 'water').slice(0,
  30) }
function save() {
  return call('POST', '/api/samplers', { ...model.value, mn: outlets.value.find(one => one.outletId === model.value.outletId)?.mn ?? model.value.mn })
}
</script>

<template>
  <ListPage ref="list" name="samplers" path="/api/samplers" search-for="企业、排放口、MN" :row-path="row => `/samplers/${row.id}`"
    :lead="({ rows, say }) => rows && say('暂无待取的留样',
      [rows.filter(row => row.full).length, '台采样器有留样待取'], [rows.filter(row => row.expired).length, '台的留样已超过保存期']) + '。'"
    :shows="['enterpriseName', 'outletName', 'automatic', 'room', 'full', 'expired', 'lastAt']"
    :looks="{ full: { text: row => `${row.full} / ${row.bottles}` } }"
    :empty="{ title: '尚未登记自动采样器', detail: '废水排放口的自动采样器由监控中心登记，超标判定作出后自动留样，也可人工下达。' }">
    <template #actions><el-button v-if="session.may('editSources')" type="primary" @click="model = blank(); isDialogOpen = true">登记采样器</el-button></template>
  </ListPage>
  <ActionDialog v-model="model" v-model:open="isDialogOpen" title="登记自动采样器" verb="登记" next="登记后超标判定将自动下达留样，两次留样至少间隔规则的分钟数。" :save="save" @done="list?.reload()">
    <FormField v-slot="{ id }" field="outletId" label="废水排放口" required>
      <el-select :id="id" v-model="model.outletId" filterable remote :remote-method="searchOutlets" placeholder="输入企业或排放口名称">
        <el-option v-for="one in outlets" :key="one.outletId" :value="one.outletId" :label="`${one.enterprise} ${one.outlet}`" />
      </el-select>
    </FormField>
    <FormField v-slot="{ id }" field="name" label="名称" required><el-input :id="id" v-model="model.name" /></FormField>
    <FormField v-slot="{ id }" field="bottles" label="留样瓶数" required><el-input-number :id="id" v-model="model.bottles" :min="1" :max="99" /></FormField>
    <FormField v-slot="{ id }" field="volumeMl" label="每瓶容量（毫升）" required>
      <el-input-number :id="id" v-model="model.volumeMl" :min="50" :max="5000" :step="50" />
    </FormField>
    <FormField v-slot="{ id }" field="automatic" label="超标自动留样"><el-switch :id="id" v-model="model.automatic" /></FormField>
  </ActionDialog>
</template>
