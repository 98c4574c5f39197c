<script setup lang="ts">
import type { RowOf } from '@/api/served'
import { useSession } from '@/frame/session'
import DayRange from '@/ui/DayRange.vue'
import ListPage from '@/ui/ListPage.vue'
import type { StateTab } from '@/ui/list/columns'
import { dayOfCell, today } from '@/ui/format'
import type { StateWord } from '@/ui/tone'
import FineTotals from './FineTotals.vue'

/** 罚没台账 at the end of any day. */
const session = useSession()
const tabs: StateTab[] = [
  { key: 'owing', word: '待缴（含未到期）', across: true }, { key: 'overdue', word: '逾期未缴', across: true },
  { key: 'court', word: '申请强制执行期限将满或已过', across: true }, { key: 'refund', word: '应退', across: true },
]
function stateOf(row: RowOf<'/api/fines'>): StateWord {
  if (row.outstanding > row.notYetDue) return { word: '逾期未缴', tone: 'bad' }
  if (row.outstanding > 0) return { word: row.paid ? '部分缴纳' : '待缴', tone: 'near' }
  if (row.toRefund > 0) return { word: '应退', tone: 'near' }
  return row.writtenOff || row.cancelled ? { word: '无需再缴', tone: 'plain' } : { word: '已缴清', tone: 'good' }
}
</script>

<template>
  <ListPage name="fines" path="/api/fines" :states="tabs" opens-at="owing" search-for="文号、当事人" :behind="['from']"
    :shows="['party', 'outstanding', 'dueOn', 'imposed', 'lateFee', 'paid', 'number', 'overdue', 'imposedOn', 'writtenOff', 'cancelled', 'toRefund']"
    :looks="{ outstanding: { label: '待缴合计（元）' } }"
    :adds="{ after: 'party', column: { key: 'payment', label: '缴纳情况', kind: 'state', text: row => stateOf(row).word, tone: row => stateOf(row).tone } }"
    :row-path="row => (row.onTheSpot ? `/spot-penalties/${row.id}` : `/cases/${row.id}`)"
    :empty="{ title: '暂无罚没款', detail: '有罚款或没收的决定送达后，自动记入台账。', from: '/cases' }">
    <template #filters="{ filter }">
      <el-date-picker v-model="filter.on" class="until" value-format="YYYY-MM-DD" placeholder="截至今天" aria-label="截止日期"
        :disabled-date="(cell: Date) => dayOfCell(cell) > today()" />
    </template>
    <template #more="{ filter }">送达日期 <DayRange v-model:from="filter.from" v-model:to="filter.to" /></template>
    <template #actions>
      <el-button v-if="session.may('executeDecisions')" type="primary" @click="$router.push('/fines/import')">导入缴款</el-button>
    </template>
    <template #above="{ filter, counts }">
      <FineTotals :on="filter.on" :q="filter.q" :from="filter.from" :to="filter.to" :owing="counts?.owing" @choose="day => { filter.on = day }" />
    </template>
  </ListPage>
</template>

<style scoped>
:deep(.until) { --el-date-editor-width: 132px; }
</style>
