<script setup lang="ts">
import { computed } from 'vue'
import type { Schemas } from '@/api/served'
import { shortText } from '@/ui/format'
import BreakdownChart from './BreakdownChart.vue'
import { daysText } from './figures'
import GaugeTable from './GaugeTable.vue'
import GaugeTile from './GaugeTile.vue'
import MonthColumns from './MonthColumns.vue'
import SourceShares from './SourceShares.vue'

/** The figures of an evaluation, current or stored. The default slot is shown in the part 薄弱环节. */
const props = defineProps<{ sheet: Schemas['EvaluationSheet'] }>()
const part = defineModel<string>('part', { default: 'whole' })

const parts = { whole: '概况', gauges: '全部指标', places: '地区和机构', officers: '执法人员', weak: '薄弱环节' }
const tileKeys = ['decisions.count', 'decisions.fines', 'inspections.person-times', 'decisions.per-head', 'inspections.find-rate', 'fines.paid-rate']
const tiles = computed(() => tileKeys.flatMap(key => props.sheet.gauges.filter(one => one.head.key === key)))
const tables = (...keys: string[]) => keys.flatMap(key => props.sheet.breakdowns.filter(one => one.key === key))
</script>

<template>
  <div class="sheet">
    <div class="top">
      <el-radio-group v-model="part" aria-label="评估的各部分">
        <el-radio-button v-for="(word, key) in parts" :key="key" :value="key">{{ word }}</el-radio-button>
      </el-radio-group>
      <p class="hint">{{ sheet.area }}；上期为 {{ daysText(sheet.before) }}；统计于 {{ shortText(sheet.asOf) }}</p>
    </div>
    <p v-if="sheet.incomplete" class="card incomplete">{{ sheet.incomplete }}各指标有哪些时间的数据，见“全部指标”。<slot name="incomplete" /></p>
    <GaugeTable v-if="part === 'gauges'" :gauges="sheet.gauges" />
    <template v-else-if="part === 'places'">
      <BreakdownChart v-for="table in tables('counties', 'units')" :key="table.key" :table="table" />
      <p class="hint">案件按承办人现在所在的机构计，两个机构合办的各计一件；检查按承办机构计。</p>
    </template>
    <template v-else-if="part === 'officers'">
      <BreakdownChart v-for="table in tables('officers')" :key="table.key" :table="table" :size="20" />
      <p class="hint">一次检查、一件案件计入每一位承办人，所以各人之和大于合计。</p>
    </template>
    <template v-else-if="part === 'weak'">
      <div class="pairs"><BreakdownChart v-for="table in tables('blind-counties', 'blind-industries')" :key="table.key" :table="table" /></div>
      <p class="hint">超标和举报多而立案少的地区、行业排在最前，并注明原因；没有注明的未达到提示条件。</p>
      <slot />
    </template>
    <template v-else>
      <div class="tiles"><GaugeTile v-for="gauge in tiles" :key="gauge.head.key" :gauge="gauge" /></div>
      <p class="hint">罚没款执行率不计还没有到缴款期限的欠款，按统计当天的台账计算，含期末以后的缴款和加处罚款，所以期间结束后还会变化。导入的已结案决定计入罚款金额，不计入台账和执行率。</p>
      <MonthColumns v-for="table in tables('months')" :key="table.key" :table="table" />
      <div class="pairs">
        <SourceShares :levels="sheet.sources" :reference="sheet.reference" />
        <BreakdownChart v-for="table in tables('triggers', 'kinds', 'mobile', 'articles', 'causes')" :key="table.key" :table="table" />
      </div>
    </template>
  </div>
</template>

<style scoped>
.sheet { display: flex; flex-direction: column; gap: var(--gap-3); min-width: 0; }
.top { display: flex; flex-wrap: wrap; align-items: center; justify-content: space-between; gap: var(--gap-2); }
.incomplete { padding: var(--gap-2) var(--gap-4); font-size: 13px; }
.tiles { display: grid; grid-template-columns: repeat(auto-fit, minmax(170px, 1fr)); gap: var(--gap-3); }
.pairs { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(460px, 100%), 1fr)); gap: var(--gap-3); }
.sheet :deep(h2) { margin-bottom: var(--gap-2); font-size: 15px; }
.sheet :deep(.good) { color: var(--in-time-text); } .sheet :deep(.bad) { color: var(--overdue-text); }
</style>
