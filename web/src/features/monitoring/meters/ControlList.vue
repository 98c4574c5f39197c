<script setup lang="ts">
import { ref } from 'vue'
import { call, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { useSession } from '@/frame/session'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import ListPage from '@/ui/ListPage.vue'
import { isoText } from '@/ui/format'
import { controlKinds, controlLevels, phases, phaseTabs, type ControlRow } from './meter'

const session = useSession()
const kindText = (row: ControlRow) => `${controlKinds[row.kind]}${row.level ? `（${controlLevels[row.level]}）` : ''}`

// The kinds that can be ordered here. An order that accompanies a card is issued on the card's page.
const issuableKinds = ['peakShift', 'heavyPollution', 'majorEvent'] as const
const list = ref<{ reload: () => Promise<void> }>()
const open = ref(false)
type Order = Omit<Schemas['IssueControlRequest'], 'fromAt' | 'toAt' | 'limitShare'>
const blank = (): Order & { time: [string, string] | null, limitPercent: number } => ({
  kind: 'heavyPollution', level: 'orange', measure: 'stop', limitPercent: 50, time: null, areas: [], enterpriseIds: [], basis: '',
})
const model = ref(blank())
const firms = ref<{ id: string, name: string, divisionName: string }[]>([])
const areas = ref<{ code: string, name: string }[]>([])
async function findFirms(text: string) {
  if (text.trim()) firms.value = (await get('/api/sources', { q: text, size: 20 })).items
}
async function openForm() {
  model.value = blank()
  const tree = await get('/api/divisions/tree', { own: true })
  areas.value = tree.flatMap(one => [{ code: one.code, name: one.name }, ...(one.children ?? [])])
  open.value = true
}
function save() {
  const { time, limitPercent, ...rest } = model.value
  const now = isoText()
  // Without a period an empty one is sent, and the server reports what is missing.
  const [fromAt, toAt] = time ?? [now, now]
  return call('POST', '/api/control-orders', {
    ...rest, fromAt, toAt, level: rest.kind === 'heavyPollution' ? rest.level : null, limitShare: rest.measure === 'limit' ? limitPercent / 100 : null,
  })
}
</script>

<template>
  <ListPage ref="list" name="controls" path="/api/control-orders" :states="phaseTabs" search-for="文号、依据"
    :shows="['number', 'kind', 'measure', 'fromAt', 'toAt', 'targets', 'notExecuted', 'partly', 'executed']" :looks="{ kind: { text: kindText } }"
    :adds="{ after: 'number', column: { key: 'phase', label: '状态', kind: 'state', width: 92, words: phases } }"
    :by-division="false" :row-path="row => `/control-orders/${row.id}`"
    :empty="{ title: '没有停限产指令', detail: '重污染天气应急、错峰生产、重大活动保障的停产、限产要求在这里下达，黄红牌整改的随牌下达；每天用生产设施用电量与平时的基准比较，核查是否执行。' }">
    <template #actions><el-button v-if="session.may('checkOrders')" type="primary" @click="openForm">下达指令</el-button></template>
  </ListPage>
  <ActionDialog v-model="model" v-model:open="open" title="下达停限产指令" verb="下达" next="企业在待办中签收；每天零点半后核查前一日是否执行，未执行的转为线索。" :save="save" @done="list?.reload()">
    <FormField v-slot="{ id }" field="kind" label="类别" required>
      <el-select :id="id" v-model="model.kind"><el-option v-for="key in issuableKinds" :key="key" :value="key" :label="controlKinds[key]" /></el-select>
    </FormField>
    <FormField v-if="model.kind === 'heavyPollution'" v-slot="{ id }" field="level" label="预警级别" required>
      <el-select :id="id" v-model="model.level"><el-option v-for="(word, key) in controlLevels" :key="key" :value="key" :label="word" /></el-select>
    </FormField>
    <FormField v-slot="{ id }" field="measure" label="措施" required>
      <el-select :id="id" v-model="model.measure"><el-option value="stop" label="停产" /><el-option value="limit" label="限产" /></el-select>
    </FormField>
    <FormField v-if="model.measure === 'limit'" v-slot="{ id }" field="limitShare" label="允许负荷（%）" required>
      <el-input-number :id="id" v-model="model.limitPercent" :min="1" :max="99" />
    </FormField>
    <FormField v-slot="{ id }" field="toAt" label="起止时间" required>
      <el-date-picker :id="id" v-model="model.time" type="datetimerange" value-format="YYYY-MM-DDTHH:mm:ss+08:00" start-placeholder="开始" end-placeholder="结束" />
    </FormField>
    <FormField v-slot="{ id }" field="areas" label="区域" hint="所选区域内安装生产用电监控的企业全部执行">
      <el-select :id="id" v-model="model.areas" multiple clearable>
        <el-option v-for="one in areas" :key="one.code" :value="one.code" :label="one.name" />
      </el-select>
    </FormField>
    <FormField v-slot="{ id }" field="enterpriseIds" label="点名企业">
      <el-select :id="id" v-model="model.enterpriseIds" multiple filterable remote :remote-method="findFirms" placeholder="输入名称查找企业">
        <el-option v-for="one in firms" :key="one.id" :value="one.id" :label="`${one.name}（${one.divisionName}）`" />
      </el-select>
    </FormField>
    <FormField v-slot="{ id }" field="basis" label="依据" required><el-input :id="id" v-model="model.basis" placeholder="文件名称和文号" /></FormField>
  </ActionDialog>
</template>
