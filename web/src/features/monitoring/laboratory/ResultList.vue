<script setup lang="ts">
import type { RowOf } from '@/api/served'
import { words } from '@/api/words'
import MeasurementTable from '@/features/monitoring/measurements/MeasurementTable.vue'
import { useSession } from '@/frame/session'
import DayRange from '@/ui/DayRange.vue'
import ListPage from '@/ui/ListPage.vue'
import { byReader } from '@/ui/list/byReader'
import { dayText, plainText, shortText, unitText } from '@/ui/format'
import { optionsOf } from '@/ui/tone'

/** 手工监测: the results of samples and the readings on site, judged by the registered limits. */
const session = useSession()

// The limit applies to the converted value, so the measured and converted values are shown together.
function resultText(row: RowOf<'/api/manual-results'>) {
  if (row.convertedText) return `实测 ${row.valueText}，折算 ${row.convertedText} ${unitText(row.unit)}`.trim()
  return `${row.valueText} ${row.below && !row.value ? '' : unitText(row.unit)}`.trim()
}
const purpose = byReader(
  '执法样品的结果登记后在此列出；监测站或检测机构的结果表可导入。',
  '此处列出本单位的手工监测结果。',
)
</script>

<template>
  <ListPage name="manual-results" path="/api/manual-results" search-for="企业、排放口、项目、报告编号"
    :initial="{ from: '', to: '', outletId: '', enterpriseId: '', outcome: '' }"
    :shows="['enterpriseName', 'outletName', 'sampledAt', 'factorName', 'valueText', 'registeredLimit', 'exceeded', 'limitSource', 'purpose', 'laboratory']"
    :row-title="row => `${row.enterpriseName} ${row.factorName}`"
    :looks="{
      sampledAt: { text: row => (row.hourKnown ? shortText(row.sampledAt) : dayText(row.sampledAt)) },
      factorName: { includes: ['sample'], text: row => (row.sample ? `${row.factorName}（${row.sample}）` : row.factorName) },
      valueText: { includes: ['unit', 'convertedText'], text: resultText },
      limitText: { label: '报告所列限值' },
      unit: { text: row => unitText(row.unit) },
    }"
    :empty="{ title: '暂无手工监测结果', detail: purpose }">
    <template #above>
      <p class="hint note inset">按排放口在采样当天的限值判定，报告所列的限值仅用于核对。点击记录可查看判定依据。</p>
    </template>
    <template #filters="{ filter }">
      <DayRange v-model:from="filter.from" v-model:to="filter.to" />
      <el-select v-model="filter.outcome" clearable placeholder="判定" aria-label="判定" class="short" :options="optionsOf(words.MeasurementOutcome)" />
    </template>
    <template #actions>
      <el-button v-if="session.may('keepSources')" type="primary" @click="$router.push('/sources/import?kind=results')">导入结果</el-button>
      <el-button v-else-if="session.may('signStatements')" type="primary" @click="$router.push('/manual-results/import')">导入结果</el-button>
    </template>
    <template #drawer="{ row }">
      <MeasurementTable :ids="[row.id]" />
      <p v-if="row.reportNo || row.laboratory" class="hint">报告：{{ plainText(`${row.laboratory} ${row.reportNo}`) }}</p>
    </template>
  </ListPage>
</template>

<style scoped>
.short { width: 130px; }
</style>
