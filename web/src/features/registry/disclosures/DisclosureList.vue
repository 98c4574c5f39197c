<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { get } from '@/api/client'
import type { RowOf } from '@/api/served'
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'
import StateTag from '@/ui/StateTag.vue'
import { useFollowingLoad } from '@/ui/useLoad'
import { today } from '@/ui/format'
import DisclosureForm from './DisclosureForm.vue'

/** 依法披露: which key unit has published what, with the rate of each county above. */
type Row = RowOf<'/api/disclosures'>
const session = useSession()
const year = ref(Number(today().slice(0, 4)) - 1)
const years = Array.from({ length: 5 }, (_, back) => Number(today().slice(0, 4)) - back)
const rates = useFollowingLoad(() => get('/api/disclosures/rates', { year: year.value }))
const editedRow = shallowRef<Row>()
const isFormOpen = ref(false)
function edit(row: Row) { [editedRow.value, isFormOpen.value] = [row, true] }
</script>

<template>
  <ListPage name="disclosures" path="/api/disclosures" :looks="{ done: { label: '已披露', kind: 'text' } }" :initial="{ year: String(year) }"
    :states="[{ key: 'missing', word: '有未披露' }, { key: 'whole', word: '全部披露' }]" search-for="企业名称"
    :empty="{ title: '暂无重点排污单位', detail: '列入重点排污单位名录的企业每年须披露环境信息，披露情况在此汇总。' }">
    <template #filters="{ filter }">
      <el-select v-model="filter.year" aria-label="报告年度" @change="(chosen: string) => { year = Number(chosen) }">
        <el-option v-for="one in years" :key="one" :value="String(one)" :label="`${one} 年度`" />
      </el-select>
    </template>
    <template #above>
      <div v-if="rates.data.value?.length" class="rates">
        <span v-for="area in rates.data.value" :key="area.division">
          {{ area.name }} <b>{{ area.rate ?? '无' }}{{ area.rate === null ? '' : '%' }}</b> <small>{{ area.whole }} / {{ area.units }} 家</small>
          <i><em :style="{ width: `${area.rate ?? 0}%` }" /></i>
        </span>
      </div>
    </template>
    <template #cell-done="{ row }">
      <StateTag :word="`${row.done} / ${row.items} 项`" :tone="row.done === row.items ? 'good' : row.late ? 'bad' : 'near'" />
    </template>
    <template #row-actions="{ row }">
      <el-button v-if="session.may('editSources') || session.may('answerOrders')" text size="small" @click="edit(row)">登记披露</el-button>
    </template>
    <template #foot><DisclosureForm v-model:open="isFormOpen" :year="year" :source="editedRow" /></template>
  </ListPage>
</template>

<style scoped>
.rates { display: grid; grid-template-columns: repeat(auto-fill, minmax(190px, 1fr)); gap: var(--gap-2) var(--gap-4); padding: var(--gap-3) var(--gap-4); }
.rates i { display: block; height: 6px; margin-top: 4px; background: #e3e9e6; }
.rates em { display: block; height: 100%; background: var(--accent); }
small { color: var(--ink-2); }
</style>
