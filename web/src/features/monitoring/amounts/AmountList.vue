<script setup lang="ts">
import { ref } from 'vue'
import { levels, percent, type Level } from '@/features/monitoring/rates/rate'
import ListPage from '@/ui/ListPage.vue'
import type { Look } from '@/ui/list/declared'
import StateTag from '@/ui/StateTag.vue'
import type { Filter } from '@/ui/list/useList'
import { plainText, thisYear } from '@/ui/format'
import AmountCard from './AmountCard.vue'
import { isUnknown, leftText, usedUpText, weight, type AmountRow } from './amount'

const textIfKnown = (row: AmountRow, text: string) => (isUnknown(row) ? '无法核算' : text)

/** The year's amounts compared with the permit, with the forecast for the end of the year. */
const looks = {
  name: { includes: ['owner'] },
  total: { label: '本年累计', minWidth: 150, text: row => textIfKnown(row, `${weight(row.total)}${row.unreplaced ? '（不全）' : ''}`) },
  substituted: { label: '其中替代', text: row => weight(row.substituted) },
  share: { label: '已占许可量', text: row => textIfKnown(row, percent(row.share, '未登记')) },
  expected: { label: '预计年末', text: row => textIfKnown(row, weight(row.expected)) },
  expectedShare: { label: '预计占许可量' },
  left: { label: '剩余许可量', text: leftText },
  usedUpOn: { label: '照此速度', kind: 'text', minWidth: 130, text: usedUpText },
  month: { label: '本月', text: row => textIfKnown(row, weight(row.month)) },
  day: { label: '最近一日', text: row => textIfKnown(row, weight(row.day)) },
} satisfies Record<string, Look<AmountRow>>
const shows = [
  'name', 'factorName', 'total', 'substituted', 'permitTonnes', 'share', 'expected', 'expectedShare', 'left', 'usedUpOn', 'month', 'day', 'differing',
  'divisionName',
] as const
const years = [0, 1, 2].map(ago => thisYear() - ago).map(String)
const factors = [['a34013', '颗粒物'], ['a21026', '二氧化硫'], ['a21002', '氮氧化物'], ['w01018', '化学需氧量'], ['w21003', '氨氮'], ['w21011', '总磷'], ['w21001', '总氮']] as const
const list = ref<{ filter: Filter }>()
</script>

<template>
  <ListPage ref="list" name="amounts" path="/api/amounts" :shows="shows" :looks="looks" search-for="企业、排放口、污染物"
    :lead="({ counts, say }) => `${say('未发现超出许可排放量', [counts.over, '项已超许可排放量'], [counts.expected, '项预计年末超出许可排放量'])}。点击所在行查看明细。`"
    :initial="{ level: 'outlet', year: String(thisYear()), factor: '' }"
    :row-title="row => `${row.owner ? row.owner + ' ' : ''}${row.name} · ${row.factorName}`"
    :empty="{ title: '暂无排放量', detail: '每日2时后按前一日的小时数据统计；数采仪上报小时排放量（或浓度和流量）后，次日即可查看。' }">
    <template #filters="{ filter }">
      <el-radio-group v-model="filter.level as Level" aria-label="统计层级">
        <el-radio-button v-for="one in [...levels].reverse()" :key="one.key" :value="one.key">{{ one.word }}</el-radio-button>
      </el-radio-group>
      <el-select v-model="filter.factor" clearable placeholder="全部污染物" aria-label="污染物">
        <el-option v-for="[code, name] in factors" :key="code" :value="code" :label="name" />
      </el-select>
      <el-select v-model="filter.year" class="year" aria-label="年份">
        <el-option v-for="year in years" :key="year" :value="year" :label="`${year}年`" />
      </el-select>
    </template>
    <template #cell-name="{ row }">{{ plainText(row.owner ? `${row.owner} · ${row.name}` : row.name) }}</template>
    <template #cell-expectedShare="{ row }">
      <span v-if="isUnknown(row)" class="hint">无法核算</span>
      <StateTag v-else-if="row.expectedShare !== null && row.expectedShare !== undefined" :word="percent(row.expectedShare)"
        :tone="row.expectedShare > 1 ? 'bad' : row.expectedShare > 0.9 ? 'near' : 'good'" />
      <span v-else class="hint">未登记</span>
    </template>
    <template #foot><span class="hint">累计 = 实测 + 替代，“不全”表示部分小时两者均缺失；预计年末 = 累计 + 近30日日均 × 剩余天数</span></template>
    <template #drawer="{ row }"><AmountCard :key="row.id" :row="row" :year="Number(list?.filter.year ?? thisYear())" /></template>
  </ListPage>
</template>

<style scoped>
/* Year, pollutant and level stand in one line beside the title at 1440. */
.el-select.year { width: 104px; }
</style>
