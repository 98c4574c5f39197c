<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import type { RowOf } from '@/api/served'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import AskForm from '@/ui/AskForm.vue'
import { tabsOf, type Column, type StateTab } from '@/ui/list/columns'
import ListPage from '@/ui/ListPage.vue'
import { numberText } from '@/ui/words'
import { useKinds } from '../library/choices'
import ChoiceSelect from '../library/ChoiceSelect.vue'
import { shortKind, useHolders } from './choices'

type Line = RowOf<'/api/equipment-gaps/lines'>

const said = (line: Line, figure: number | null) => figure ?? (line.optional ? '按需' : null)
const columns: Column<Line>[] = [
  { key: 'kindName', label: '种类', minWidth: 200 },
  { key: 'organisationName', label: '单位' },
  { key: 'state', label: '结论', kind: 'state', width: 110, words: words.GapStanding },
  { key: 'basis', label: '配备标准', minWidth: 190 },
  { key: 'need', label: '应配', kind: 'number', minWidth: 80, sort: true, none: '未知', text: line => said(line, line.need) },
  { key: 'have', label: '可用', kind: 'number', minWidth: 80, sort: true },
  { key: 'gap', label: '缺口', kind: 'number', minWidth: 80, sort: true, none: '未知', text: line => said(line, line.gap) },
  { key: 'priceFen', label: '单价', kind: 'money' },
  { key: 'costFen', label: '补齐经费', unit: '元', kind: 'number', sort: true, none: '未知', text: line => said(line, line.costFen && line.costFen / 100) },
  { key: 'priceFrom', label: '单价来源', minWidth: 150 },
]
const states: StateTab[] = [
  ...tabsOf(words.GapStanding), { key: 'required', word: '标配', across: true }, { key: 'unpriced', word: '有缺口而单价未知', across: true },
]
const [session, kinds, holders] = [useSession(), useKinds(), useHolders()]
const priced = shallowRef<Line>()
const pricing = ref(false)
const priceText = (line: Line) => (line.priceFen === null ? '未知' : numberText(line.priceFen / 100, 2))
</script>

<template>
  <ListPage name="equipment-gaps" title="配备对照表" path="/api/equipment-gaps/lines" topic="equipment" :columns="columns" :states="states" search-for="种类、单位"
    :empty="{ title: '没有适用装备标准的单位', detail: '请先登记机构和人员，或者在达标测算里设定哪些单位适用。' }">
    <template #filters="{ filter }">
      <ChoiceSelect v-model="filter.organisationId" label="单位" :choices="holders" />
      <el-tag v-if="filter.agency" closable @close="filter.agency = undefined">只看一个机构及其下属</el-tag>
      <ChoiceSelect v-model="filter.kind" label="种类" :choices="kinds" />
    </template>
    <template #cell-have="{ row }">
      <RouterLink :to="{ path: '/equipment', query: { organisationId: row.organisationId, kind: row.kind, state: 'serviceable' } }">{{ row.have }}</RouterLink>
    </template>
    <template #cell-priceFen="{ row }">
      <button v-if="session.may('keepEquipment')" type="button" class="as-link" title="填写参考单价" @click="priced = row; pricing = true">
        {{ priceText(row) }}
      </button>
      <template v-else>{{ priceText(row) }}</template>
    </template>
    <template #actions="{ reload }">
      <AskForm v-if="priced" v-model:open="pricing" :path="`/api/equipment-gaps/prices/${priced.kind}`" :title="`${shortKind(priced.kindName)}的参考单价`"
        verb="保存" :given="{ price: priced.ownPriceFen && priced.ownPriceFen / 100 }" @done="reload" />
    </template>
    <template #foot><span v-if="session.may('keepEquipment')" class="hint">点单价可以填写参考单价</span></template>
  </ListPage>
</template>
