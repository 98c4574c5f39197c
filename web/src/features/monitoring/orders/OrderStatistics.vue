<script setup lang="ts">
import { computed, ref } from 'vue'
import { download, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { useDivisions } from '@/frame/divisions'
import PageTitle from '@/frame/PageTitle.vue'
import ListLead from '@/ui/list/ListLead.vue'
import DateTimeText from '@/ui/DateTimeText.vue'
import DayRange from '@/ui/DayRange.vue'
import FigureLink from '@/ui/FigureLink.vue'
import LoadState from '@/ui/LoadState.vue'
import EmptyState from '@/ui/EmptyState.vue'
import { perform } from '@/ui/feedback'
import { useLive } from '@/ui/useLive'
import { useFollowingLoad } from '@/ui/useLoad'
import { today } from '@/ui/format'
import { optionsOf } from '@/ui/tone'

type Table = Schemas['OrderStatisticsTable']

/** 督办统计: each figure opens exactly the orders it counts. */
const divisions = useDivisions()
const groupBy = ref<Table['by']>('class')
const month = today().slice(0, 7)
const from = ref(`${month}-01`)
const to = ref(today())
const query = computed(() => ({ by: groupBy.value, from: from.value || undefined, to: to.value || undefined, ...divisions.scope }))
const load = useFollowingLoad(() => get('/api/orders/statistics', query.value))
useLive('orders', () => void load.reload())

const groups: Record<Table['by'], string> = { class: '按类别', trigger: '按触发项', county: '按区县', city: '按市', month: '按月' }
const rates: { key: 'answeredRate' | 'onTimeRate' | 'closedRate', word: string, why: string }[] = [
  { key: 'answeredRate', word: '反馈率', why: '已反馈 ÷（须反馈 − 反馈未到期）' },
  { key: 'onTimeRate', word: '按期率', why: '按期反馈 ÷（须反馈 − 反馈未到期）' },
  { key: 'closedRate', word: '处理率', why: '办结 ÷（下发 − 办理未到期）' },
]

const rateText = (value?: number | null) => (value === null || value === undefined ? '无' : `${value}%`)
const exportTable = () => perform(() => download('/api/orders/statistics/export', query.value))
</script>

<template>
  <div class="in-column">
    <header class="card head in-row-wide">
      <PageTitle />
      <DayRange v-model:from="from" v-model:to="to" />
      <el-radio-group v-model="groupBy" aria-label="分组" type="button" :options="optionsOf(groups)" />
      <el-button class="save no-print" @click="exportTable">导出 Excel</el-button>
    </header>
    <section class="card">
      <LoadState :load="load">
        <template #default="{ data }">
          <EmptyState v-if="data.sum.issued === 0" kind="nothing-found" title="该时段未下发督办单" detail="请更换时段或区域。" />
          <ListLead v-else class="bare" :says="`该时段下发督办 ${data.sum.issued} 件，已办结 ${data.sum.closed} 件，逾期未反馈 ${
            data.sum.needed - data.sum.answered - data.sum.answerNotDue} 件。点击数字查看清单。`" />
          <table v-if="data.sum.issued" class="ruled">
            <thead>
              <tr>
                <th scope="col">{{ groups[data.by].slice(1) }}</th>
                <th v-for="one in data.sum.figures" :key="one.title" scope="col" class="figure" :title="one.definition">{{ one.title }}（{{ one.unit }}）</th>
                <th v-for="one in rates" :key="one.key" scope="col" class="figure" :title="one.why">{{ one.word }}</th>
              </tr>
            </thead>
            <tbody>
              <tr v-for="row in [...data.rows, data.sum]" :key="row.key" :class="{ sum: row.key === '' }">
                <th scope="row">{{ row.name }}</th>
                <td v-for="one in row.figures" :key="one.title" class="figure"><FigureLink :figure="one" /></td>
                <td v-for="one in rates" :key="one.key" class="figure">{{ rateText(row[one.key]) }}</td>
              </tr>
            </tbody>
          </table>
          <p class="hint note gap-above">
            数据截至 <DateTimeText :value="data.asOf" />，按下发日期统计；撤销的督办单不计。{{ rates.map(one => `${one.word} = ${one.why}`).join('；') }}。事前预警无需反馈。
          </p>
        </template>
      </LoadState>
    </section>
  </div>
</template>

<style scoped>
.save { margin-left: auto; }
thead th { word-break: keep-all; }
.figure { text-align: right; } .sum > * { font-weight: 700; border-top: 2px solid var(--line); }
</style>
