<script setup lang="ts">
import { computed } from 'vue'
import { RouterLink } from 'vue-router'
import { get } from '@/api/client'
import type { ChartSeries } from '@/ui/chart/series'
import LoadState from '@/ui/LoadState.vue'
import SeriesChart from '@/ui/SeriesChart.vue'
import { useLoad } from '@/ui/useLoad'
import { numberText, plainText, shortText, toMillis } from '@/ui/format'
import { percent, percentThen, type RateRow } from './rate'

/** Details of one row of the rates: the calculation, the daily values, and the missing periods. */
const props = defineProps<{ row: RateRow, from?: string, to?: string }>()

const scopeQuery = computed(() => ({
  from: props.from, to: props.to,
  outletId: props.row.outletId ?? undefined, enterpriseId: props.row.outletId ? undefined : props.row.enterpriseId ?? undefined,
  division: props.row.enterpriseId ? undefined : props.row.division,
}))
const days = useLoad(() => get('/api/transmission/days', scopeQuery.value))
const gaps = useLoad(() => get('/api/transmission/gaps', { ...scopeQuery.value, sort: '-hours', size: 10 }))

const toPercent = (share: number | null | undefined) => (share === null || share === undefined ? null : Math.round(share * 1e4) / 100)
const lines = computed<ChartSeries[]>(() => {
  const dayRates = days.data.value ?? []
  const hasOnTimeRate = dayRates.some(day => day.productThen !== null && day.productThen !== undefined)
  return [
    { key: 'product', name: '传输有效率（补全）', unit: '%', points: dayRates.map(day => [toMillis(day.day), toPercent(day.product)] as const) },
    ...(hasOnTimeRate ? [{ key: 'then', name: '传输有效率（即时）', unit: '%', points: dayRates.map(day => [toMillis(day.day), toPercent(day.productThen)] as const) }]
      : []),
  ]
})
</script>

<template>
  <div class="in-column">
    <ul class="working">
      <li>
        应传 {{ numberText(row.due) }} 组（已剔除停运和标样核查 {{ numberText(row.takenOut - row.excused) }} 组），实传
        {{ numberText(row.received) }} 组，有效 {{ numberText(row.valid) }} 组
      </li>
      <li v-if="row.excused">
        另剔除<RouterLink to="/outages">平台中断</RouterLink>期间缺失的 {{ numberText(row.excused) }} 组，缺数日历中标为“断”；不剔除时传输有效率为
        {{ percent(row.received ? row.valid / (row.due + row.excused) : null) }}
      </li>
      <li>传输率 = {{ numberText(row.received) }} ÷ {{ numberText(row.due) }} = {{ percent(row.transmission) }}</li>
      <li>有效率 = {{ numberText(row.valid) }} ÷ {{ numberText(row.received) }} = {{ percent(row.validity) }}</li>
      <li>传输有效率 = 传输率 × 有效率 = {{ percent(row.product ?? row.transmission) }}；即时 {{ percentThen(row.productThen, row) }}</li>
    </ul>
    <LoadState :load="days" :rows="4"><template #default="{ data }"><SeriesChart v-if="data.length > 1" :series="lines" :height="220" /></template></LoadState>
    <p v-if="row.outletId"><RouterLink :to="`/outlets/${row.outletId}/gaps`">打开缺数日历</RouterLink></p>
    <p v-else-if="row.enterpriseId">
      <RouterLink :to="`/rates?level=outlet&enterpriseId=${row.enterpriseId}`">查看各排放口</RouterLink>
      　<RouterLink :to="`/sources/${row.enterpriseId}`">企业档案</RouterLink>
    </p>
    <h3>缺失最长的时段</h3>
    <LoadState :load="gaps" :rows="3">
      <template #default="{ data }">
        <p v-if="!data.items.length" class="hint">暂无缺失的时段。</p>
        <ul v-else class="gaps">
          <li v-for="gap in data.items" :key="gap.id">
            <RouterLink :to="`/outlets/${gap.outletId}/gaps?month=${gap.from.slice(0, 7)}-01`">{{ shortText(gap.from) }} 起 {{ gap.hours }} 小时</RouterLink>
            <span v-if="!row.outletId"> {{ plainText(gap.enterpriseName) }} {{ plainText(gap.outletName) }}</span>
            <span class="hint"> {{ gap.factors.length > 2 ? `${gap.factors.length} 个因子` : gap.factors.join('、') }}；{{ gap.cause }}</span>
          </li>
        </ul>
        <p v-if="data.total > data.items.length" class="hint">
          共 {{ data.total }}
          个时段，<RouterLink
            :to="{ path: '/gaps', query: { from, to, outletId: row.outletId, enterpriseId: row.outletId ? null : row.enterpriseId } }">查看全部</RouterLink>
        </p>
      </template>
    </LoadState>
  </div>
</template>

<style scoped>
.working, .gaps { margin: 0; padding-left: 18px; display: flex; flex-direction: column; gap: 4px; }
.working { font-variant-numeric: tabular-nums; }
</style>
