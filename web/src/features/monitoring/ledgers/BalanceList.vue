<script setup lang="ts">
import { useSession } from '@/frame/session'
import DayRange from '@/ui/DayRange.vue'
import ListPage from '@/ui/ListPage.vue'
import { plainText } from '@/ui/format'
import DayHistory from './DayHistory.vue'
import OutletInlet from './OutletInlet.vue'

/** 物料衡算: every day that has a material balance, with its calculation. */
const session = useSession()
</script>

<template>
  <ListPage name="balances" path="/api/balances" search-for="企业、排放口" :initial="{ from: '', to: '', outletId: '' }"
    :row-title="row => `${row.outletName} ${row.day}`" :looks="{ ratio: { text: row => row.ratio && Math.round(row.ratio * 1000) / 1000 } }"
    :empty="{ title: '暂无物料衡算', detail: '企业填报台账或废水排放口登记进水口后，随每日排放量统计自动进行。' }">
    <template #above><p class="hint note inset">排放量以自动监测为准，投入以台账或进水口监测为准。两者不符仅作为线索，不是违法结论；数据补传或台账更正后，系统将重新衡算，原结果留存。</p></template>
    <template #filters="{ filter }"><DayRange v-model:from="filter.from" v-model:to="filter.to" /></template>
    <template #drawer="{ row, reload }">
      <div class="card in-column-close">
        <p class="hint">{{ plainText(row.enterpriseName) }}</p>
        <DayHistory :key="row.id" :outlet="row.outletId" :day="row.day" />
        <OutletInlet v-if="row.medium === 'water'" :key="row.outletId" :outlet="row.outletId" @done="reload" />
        <p>
          <RouterLink :to="`/rules/${row.rule}`">衡算规则（P19）</RouterLink>
          <template v-if="session.may('readClues')"> · <RouterLink to="/findings">异常发现</RouterLink></template> · <RouterLink :to="`/amounts`">排放量</RouterLink>
        </p>
      </div>
    </template>
  </ListPage>
</template>
