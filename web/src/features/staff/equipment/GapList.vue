<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import type { RowOf } from '@/api/served'
import { useSession } from '@/frame/session'
import RequestForm from '@/ui/RequestForm.vue'
import ListPage from '@/ui/ListPage.vue'
import { numberText } from '@/ui/format'
import { useKinds } from '../library/choices'
import ChoiceSelect from '../library/ChoiceSelect.vue'
import { shortKind, useHolders } from './choices'

type Line = RowOf<'/api/equipment-gaps/lines'>

const [session, kinds, holders] = [useSession(), useKinds(), useHolders()]
const priceLine = shallowRef<Line>()
const isPriceOpen = ref(false)
const priceText = (line: Line) => (line.priceFen === null ? '未知' : numberText(line.priceFen / 100, 2))
</script>

<template>
  <ListPage name="equipment-gaps" path="/api/equipment-gaps/lines" search-for="种类、单位"
    :empty="{ title: '暂无适用装备标准的单位', detail: '按登记的机构和人员计算应配数，与装备台账对照。适用单位在“达标测算”中设定。' }">
    <template #filters="{ filter }">
      <ChoiceSelect v-model="filter.organisationId" label="单位" :choices="holders" />
      <el-tag v-if="filter.agency" closable @close="filter.agency = undefined">按机构（含下属）筛选</el-tag>
      <ChoiceSelect v-model="filter.kind" label="种类" :choices="kinds" />
    </template>
    <template #cell-have="{ row }">
      <RouterLink :to="{ path: '/equipment', query: { organisationId: row.organisationId, kind: row.kind, state: 'serviceable' } }">{{ row.have }}</RouterLink>
    </template>
    <template #cell-priceFen="{ row }">
      <button v-if="session.may('keepEquipment')" type="button" class="as-link" title="填写参考单价" @click="priceLine = row; isPriceOpen = true">
        {{ priceText(row) }}
      </button>
      <template v-else>{{ priceText(row) }}</template>
    </template>
    <template #actions="{ reload }">
      <RequestForm v-if="priceLine" v-model:open="isPriceOpen" :path="`/api/equipment-gaps/prices/${priceLine.kind}`"
        :title="`${shortKind(priceLine.kindName)}的参考单价`"
        verb="保存" :initial="{ price: priceLine.ownPriceFen && priceLine.ownPriceFen / 100 }" @done="reload" />
    </template>
    <template #foot><span v-if="session.may('keepEquipment')" class="hint">点击单价可填写参考单价</span></template>
  </ListPage>
</template>
