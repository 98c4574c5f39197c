<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { RouterLink } from 'vue-router'
import { download, get } from '@/api/client'
import { percent } from '@/features/monitoring/rates/rate'
import LoadState from '@/ui/LoadState.vue'
import { perform } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import { dayText, numberText, thisYear } from '@/ui/format'
import AmountBars from './AmountBars.vue'
import AmountHours from './AmountHours.vue'
import FlowBasis from './FlowBasis.vue'
import { isUnknown, weight, type AmountRow } from './amount'

/** Details of one row: how the year's figure was calculated, bars by day or month, and a day's hours with the substitutes for missing values. */
const props = defineProps<{ row: AmountRow, year: number }>()
const byMonth = ref(false)
const chosenDay = ref<string>()
const seriesQuery = computed(() => ({
  factor: props.row.factor, outletId: props.row.outletId ?? undefined, enterpriseId: props.row.outletId ? undefined : props.row.enterpriseId ?? undefined,
  division: props.row.enterpriseId ? undefined : props.row.division, byMonth: byMonth.value,
  from: byMonth.value ? `${props.year}-01-01` : undefined, to: byMonth.value || props.year < thisYear() ? `${props.year}-12-31` : undefined,
}))
const load = useLoad(() => get('/api/amounts/series', seriesQuery.value))
watch(byMonth, () => void load.reload())
const exportSeries = () => perform(() => download('/api/amounts/series/export', { ...seriesQuery.value, format: 'xlsx' }))
const showDay = (day: string) => { if (!byMonth.value && props.row.outletId) chosenDay.value = day }
</script>

<template>
  <div class="in-column">
    <ul class="working">
      <li v-if="isUnknown(row)">本年暂无可计入的数据，累计和预计均无法核算。</li>
      <li v-else>
        本年累计 = 实测 {{ weight(row.measured) }} + 替代 {{ weight(row.substituted) }} = {{ weight(row.total) }}（{{
          row.firstDay ? `自 ${dayText(row.firstDay)} 起，` : '' }}统计了 {{ row.days }} 天）
      </li>
      <li>
        替代 {{ row.substitutedHours }} 小时<span v-if="row.unreplaced">；另有 {{ row.unreplaced }} 小时无法自动替代</span>
        <span v-if="row.differing">；{{ row.differing }} 小时的上报排放量与浓度×流量复算不一致</span>
      </li>
      <li v-if="row.unreplaced">
        这些小时缺失、无效或处于失控时段，有效数据过少，按规则不能替代。这些小时未计入累计和日均，实际排放量可能更大。
        请企业补传数据、补登<RouterLink to="/quality-checks">质控记录</RouterLink>，系统将重新统计；无法补齐时须另行核算。
      </li>
      <li v-if="row.permitTonnes && isUnknown(row)">许可量 {{ numberText(row.permitTonnes) }} t/a</li>
      <li v-else-if="row.permitTonnes">
        许可量 {{ numberText(row.permitTonnes) }} t/a，已占 {{ percent(row.share) }}；按近 30 日日均推算年末 {{ weight(row.expected) }}，占 {{ percent(row.expectedShare) }}
      </li>
      <li v-else>未登记许可年排放量；可在企业档案的“因子、标准与限值”中登记。</li>
    </ul>
    <div class="tools">
      <el-radio-group v-model="byMonth" aria-label="按日或按月">
        <el-radio-button :value="false">近30日</el-radio-button>
        <el-radio-button :value="true">按月</el-radio-button>
      </el-radio-group>
      <span class="grow" />
      <el-button size="small" @click="exportSeries">导出</el-button>
      <RouterLink v-if="row.enterpriseId" :to="`/sources/${row.enterpriseId}`">企业档案</RouterLink>
    </div>
    <LoadState :load="load" :rows="5">
      <template #default="{ data }">
        <AmountBars v-if="data.length" :bars="data" :by-month="byMonth" @select="showDay" />
        <p v-else class="hint">该时段无结果。</p>
      </template>
    </LoadState>
    <p v-if="row.outletId && !byMonth" class="hint">点击某一日的柱形，查看各小时的实测和替代。</p>
    <FlowBasis v-if="row.outletId && row.factor.startsWith('a')" :key="row.outletId" :outlet="row.outletId" />
    <AmountHours v-if="chosenDay && row.outletId" :key="chosenDay" :outlet="row.outletId" :factor="row.factor" :day="chosenDay" />
  </div>
</template>

<style scoped>
.working { margin: 0; padding-left: 18px; font-variant-numeric: tabular-nums; }
.tools { display: flex; align-items: center; gap: var(--gap-3); }
</style>
