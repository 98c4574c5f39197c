<script setup lang="ts">
import { ref } from 'vue'
import { get } from '@/api/client'
import { words } from '@/api/words'
import { useLoad } from '@/ui/useLoad'
import RequestButton from '@/ui/RequestButton.vue'
import ListPage from '@/ui/ListPage.vue'
import { choicesFrom, type FieldOverrides } from '@/ui/formOptions'
import { phases, phaseTabs, type ControlRow } from './meter'
import PercentInput from './PercentInput.vue'

const kindText = (row: ControlRow) => `${words.ControlKind[row.kind].word}${row.level ? `（${words.ControlLevel[row.level].word}）` : ''}`

// The kinds that can be ordered here. An order that accompanies a card is issued on the card's page.
const issuableKinds = ['peakShift', 'heavyPollution', 'majorEvent'] as const
const areas = useLoad(async () => (await get('/api/divisions/tree', { own: true })).flatMap(one => [one, ...one.children ?? []]), false)
const firms = ref<{ id: string, name: string, divisionName: string }[]>([])
async function findFirms(text: string) {
  if (text.trim()) firms.value = (await get('/api/sources', { q: text, size: 20 })).items
}
const fitFields = (): FieldOverrides => ({
  kind: { choices: Object.fromEntries(issuableKinds.map(kind => [kind, words.ControlKind[kind].word])) },
  level: { required: true, when: filled => filled.kind === 'heavyPollution' },
  limitShare: { required: true, when: filled => filled.measure === 'limit', control: { is: PercentInput } },
  areas: { choices: choicesFrom(areas.data.value) }, enterpriseIds: { kind: 'several' },
})
</script>

<template>
  <ListPage name="controls" path="/api/control-orders" :states="phaseTabs" search-for="文号、依据"
    :shows="['number', 'kind', 'measure', 'fromAt', 'toAt', 'targets', 'notExecuted', 'partly', 'executed']" :looks="{ kind: { text: kindText } }"
    :adds="{ after: 'number', column: { key: 'phase', label: '状态', kind: 'state', width: 92, words: phases } }"
    :by-division="false" :row-path="row => `/control-orders/${row.id}`"
    :empty="{ title: '暂无停限产指令', detail: '重污染天气应急、错峰生产、重大活动保障的停产、限产要求在此下达，黄红牌整改的要求随牌下达；每天用生产设施用电量与平时的基准比较，核查是否执行。' }">
    <template #actions="{ reload }">
      <RequestButton path="/api/control-orders" word="下达指令" title="下达停限产指令" verb="下达" permission="checkOrders"
        next="企业在待办中签收；每天零点半后核查前一日是否执行，未执行时转为线索。" :overrides="fitFields"
        :initial="() => ({ kind: 'heavyPollution', level: 'orange', measure: 'stop', limitShare: 0.5 })" @open="areas.reload" @done="reload">
        <template #enterpriseIds="{ id, values }">
          <el-select :id="id" v-model="values.enterpriseIds as string[]" multiple filterable remote :remote-method="findFirms" placeholder="输入名称查找企业">
            <el-option v-for="one in firms" :key="one.id" :value="one.id" :label="`${one.name}（${one.divisionName}）`" />
          </el-select>
        </template>
      </RequestButton>
    </template>
  </ListPage>
</template>
