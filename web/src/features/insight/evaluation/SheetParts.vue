<script setup lang="ts">
import type { Schemas } from '@/api/served'
import { shortText } from '@/ui/format'
import BreakdownChart from './BreakdownChart.vue'
import { daysText } from './figures'
import GaugeTable from './GaugeTable.vue'

/** The figures of an evaluation, current or stored. The default slot is shown in the part 薄弱环节. */
const props = defineProps<{ sheet: Schemas['EvaluationSheet'] }>()
const part = defineModel<string>('part', { default: 'gauges' })

const parts = { gauges: '全部指标', makeUp: '构成和逐月变化', places: '地区和机构', officers: '执法人员', weak: '薄弱环节' }
const tables = (...keys: string[]) => keys.flatMap(key => props.sheet.breakdowns.filter(one => one.key === key))

/** The sources of one level's cases, with their shares and the reference shares if the area has a reference. */
function sourcesOf({ name, cases, shares }: Schemas['SourceLevel']): Schemas['Breakdown'] {
  const heads = [['立案', '件'], ['占比', '%'], ...props.sheet.reference ? [['参照', '%']] as const : []] as const
  const cellsOf = (counted: typeof cases, ...percents: (number | null)[]) =>
    [counted, ...percents.map(value => ({ ...counted, value, rows: 0 }))].slice(0, heads.length)
  return {
    key: name, title: `案件来源（${name}）`, heading: '来源', total: cellsOf(cases, cases.rows ? 100 : null, 100),
    columns: heads.map(([title, unit]) => ({ key: title, title, unit, definition: '', how: 'count' })),
    lines: shares.map(one => ({ key: one.name, name: one.name, cells: cellsOf(one.cases, one.percent, one.reference), about: null, warning: null })),
  }
}
</script>

<template>
  <div class="sheet">
    <div class="top">
      <el-radio-group v-model="part" aria-label="评估的各部分">
        <el-radio-button v-for="(word, key) in parts" :key="key" :value="key">{{ word }}</el-radio-button>
      </el-radio-group>
      <p class="hint">{{ sheet.area }}；上期为 {{ daysText(sheet.before) }}；统计于 {{ shortText(sheet.asOf) }}</p>
    </div>
    <p v-if="sheet.incomplete" class="card incomplete">{{ sheet.incomplete }}<slot name="incomplete" /></p>
    <template v-if="part === 'makeUp'">
      <div class="pairs">
        <BreakdownChart v-for="table in [...sheet.sources.map(sourcesOf), ...tables('months', 'triggers', 'kinds', 'mobile', 'articles', 'causes')]"
          :key="table.key" :table="table" :size="12" />
      </div>
      <p class="hint">案件的层级按第一承办人所在的机构确定。<template v-if="sheet.reference">案件来源的参照：{{ sheet.reference }}。</template></p>
    </template>
    <template v-else-if="part === 'places'">
      <BreakdownChart v-for="table in tables('counties', 'units')" :key="table.key" :table="table" />
      <p class="hint">案件按承办人当前所在的机构计，两个机构合办的各计一件；检查按承办机构计。</p>
    </template>
    <template v-else-if="part === 'officers'">
      <BreakdownChart v-for="table in tables('officers')" :key="table.key" :table="table" :size="20" />
      <p class="hint">一次检查、一件案件计入每一位承办人，因此各人之和大于合计。</p>
    </template>
    <template v-else-if="part === 'weak'">
      <div class="pairs"><BreakdownChart v-for="table in tables('blind-counties', 'blind-industries')" :key="table.key" :table="table" /></div>
      <p class="hint">超标和举报多而立案少的地区、行业排在最前，并注明原因；未注明者未达到提示条件。</p>
      <slot />
    </template>
    <template v-else>
      <GaugeTable :gauges="sheet.gauges" />
      <p class="hint">罚没款执行率不计尚未到缴款期限的欠款，按统计当天的台账计算，含期末以后的缴款和加处罚款，因此期间结束后仍会变化。导入的已结案决定计入罚款金额，不计入台账和执行率。</p>
    </template>
  </div>
</template>

<style scoped>
.sheet { display: flex; flex-direction: column; gap: var(--gap-3); min-width: 0; }
.top { display: flex; flex-wrap: wrap; align-items: center; justify-content: space-between; gap: var(--gap-2); }
.incomplete { padding: var(--gap-2) var(--gap-4); font-size: 13px; }
.pairs { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(460px, 100%), 1fr)); gap: var(--gap-3); }
.sheet :deep(h2) { margin-bottom: var(--gap-2); font-size: 15px; }
.sheet :deep(.good) { color: var(--in-time-text); } .sheet :deep(.bad) { color: var(--overdue-text); }
</style>
