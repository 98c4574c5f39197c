<script setup lang="ts">
import { words } from '@/api/words'
import DayRange from '@/ui/DayRange.vue'
import ListPage from '@/ui/ListPage.vue'
import { optionsOf } from '@/ui/tone'
import { leadWords } from './forecast'
import GradeChip from './GradeChip.vue'

const leads = ['first', 'second', 'third'] as const
const looks = Object.fromEntries(leads.map((key, at) => [key, { label: `${leadWords[at]}：预报 / 实况` }] as const))
</script>

<template>
  <ListPage name="forecasts" path="/api/forecasts" :row-path="row => `/forecasts/${row.id}`" search-for="站点、地区"
    :shows="['name', 'day', 'first', 'second', 'third', 'reforecast', 'scale']" :looks="looks" :empty="{ title: '暂无历史模型预报', detail: '此处仅保存已停用的统计模型生成的预报。' }">
    <template #filters="{ filter }">
      <el-select v-model="filter.kind" clearable placeholder="要素" aria-label="要素">
        <el-option value="air" label="空气" /><el-option value="water" label="地表水" />
      </el-select>
      <el-select v-model="filter.scale" clearable placeholder="层级" aria-label="层级" :options="optionsOf(words.ForecastScale)" />
      <el-select v-model="filter.reforecast" clearable placeholder="方式" aria-label="方式">
        <el-option value="false" label="当天发布" /><el-option value="true" label="回算" />
      </el-select>
      <DayRange v-model:from="filter.from" v-model:to="filter.to" />
    </template>
    <template v-for="(key, at) in leads" :key="key" #[`cell-${key}`]="{ row }">
      <GradeChip :state="row.days[at]?.likely" /> / <GradeChip :state="row.checks[at]?.came" :none="row.checks[at] ? '数据不足' : '未检验'" />
    </template>
  </ListPage>
</template>
