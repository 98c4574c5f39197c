<script setup lang="ts">
import { colours, figure, listedValue } from '@/features/monitoring/verdicts/verdict'
import { useSession } from '@/frame/session'
import { dayName, unitText } from '@/ui/format'
import DayRange from '@/ui/DayRange.vue'
import DeadlineTag from '@/ui/DeadlineTag.vue'
import ListPage from '@/ui/ListPage.vue'
import { byReader } from '@/ui/list/byReader'
import StateTag from '@/ui/StateTag.vue'
import { optionsOf } from '@/ui/tone'
import OrderCard from './OrderCard.vue'
import { classWords, isWaiting, measureWords, orderTabs, type OrderRow } from './order'

const session = useSession()
const purpose = byReader(
  '超标、数据传输中断、数据缺失等事项按督办规则分为事前预警、事中调度、事后处理，自动下发；同一排放口、因子和规则在一个自然日内合并为一张。',
  '自动监测数据超标、中断或缺失时，生态环境部门在此下发督办单。请在反馈期限前说明原因和已采取的措施。',
)
const matterText = (row: OrderRow) => `${row.title}（${dayName(row.day)}${row.goesOn && isWaiting(row.state) ? '，持续中' : ''}）`
const peakText = (row: OrderRow) => (typeof row.value === 'number' ? `${listedValue(row)} ${unitText(row.unit)}` : null)
</script>

<template>
  <ListPage name="orders" path="/api/orders" :states="orderTabs" search-for="企业、排放口、单号、事项"
    :shows="['enterpriseName', 'state', 'title', 'colour', 'dueAt', 'outletName', 'value', 'issuedAt', 'multiple', 'number', 'class']"
    :looks="{ title: { includes: ['day'], ...session.onlyPlant ? { text: matterText, minWidth: 280 } : {} },
      value: { label: '峰值或次数', text: peakText, includes: ['unit'] },
      multiple: { text: row => (typeof row.multiple === 'number' ? figure(row.multiple) : null) } }"
    :initial="{ class: '', colour: '', measure: '', trigger: '', from: '', to: '' }" :row-path="row => `/orders/${row.id}`" :row-title="row => row.number"
    :empty="{ title: '暂无督办单', detail: purpose }">
    <template #filters="{ filter }">
      <el-radio-group v-if="!session.onlyPlant" v-model="filter.class" aria-label="类别">
        <el-radio-button value="">全部</el-radio-button><el-radio-button v-for="(word, key) in classWords" :key="key" :value="key">{{ word }}</el-radio-button>
      </el-radio-group>
      <el-select v-if="!session.onlyPlant" v-model="filter.colour" clearable placeholder="全部级别" aria-label="级别" :options="optionsOf(colours)" />
      <DayRange v-model:from="filter.from" v-model:to="filter.to" />
      <el-tag v-if="filter.measure" closable @close="filter.measure = ''">{{ measureWords[filter.measure] ?? '统计' }}</el-tag>
    </template>
    <template #cell-colour="{ row }"><StateTag v-bind="colours[row.colour]!" /></template>
    <template v-if="!session.onlyPlant" #cell-title="{ row }">
      {{ row.title }} <span class="hint">{{ dayName(row.day) }}</span> <StateTag v-if="row.goesOn && isWaiting(row.state)" word="持续中" tone="bad" />
    </template>
    <template #cell-dueAt="{ row }">
      <DeadlineTag v-if="isWaiting(row.state)" :due="row.dueAt" dated />
      <span v-else class="hint">{{ row.answeredAt ? '已反馈' : '不需反馈' }}</span>
    </template>
    <template #drawer="{ row, close }"><OrderCard :id="row.id" @leave="close" /></template>
  </ListPage>
</template>
