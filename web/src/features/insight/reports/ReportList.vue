<script setup lang="ts">
import DayRange from '@/ui/DayRange.vue'
import type { FieldOverrides } from '@/ui/formOptions'
import ListPage from '@/ui/ListPage.vue'
import RequestButton from '@/ui/RequestButton.vue'
import { today } from '@/ui/format'
import { kindWords, type ReportRow } from './report'

/** A day of the last period that has ended. */
const defaultDay = (kind: ReportRow['kind']) => today(kind === 'monthly' ? -Number(today().slice(8)) : kind === 'weekly' ? -7 : -1)
const kinds = Object.keys(kindWords) as ReportRow['kind'][]
const overrides: FieldOverrides = {
  kind: {
    kind: 'radio', choices: kindWords,
    onChange: filled => { if (kinds.some(kind => filled.day === defaultDay(kind))) filled.day = defaultDay(filled.kind as ReportRow['kind']) },
  },
  division: { kind: 'division' },
}
</script>

<template>
  <ListPage name="reports" path="/api/reports" search-for="标题、编号" :initial="{ kind: '', from: '', to: '' }"
    :row-path="row => `/reports/${row.id}`" :looks="{ title: { minWidth: 360 } }"
    :shows="['title', 'state', 'kind', 'number', 'fromDay', 'toDay', 'madeByName', 'madeAt', 'approvedByName', 'sentAt']"
    :empty="{ title: '暂无报告', detail: '选择日预警、周研判或月通报，系统按实际数据生成草稿，修改、审批后归档并发送。' }">
    <template #filters="{ filter }">
      <el-radio-group v-model="filter.kind" aria-label="类别">
        <el-radio-button value="">全部</el-radio-button>
        <el-radio-button v-for="(word, key) in kindWords" :key="key" :value="key">{{ word }}</el-radio-button>
      </el-radio-group>
      <DayRange v-model:from="filter.from" v-model:to="filter.to" />
    </template>
    <template #actions>
      <RequestButton path="/api/reports" word="编制报告" verb="编制草稿" permission="writeReports" next="按本期的实际数据统计，文字可修改，图表和数字不可修改。"
        :initial="() => ({ kind: 'monthly', day: defaultDay('monthly') })" :overrides="overrides" success="已编制草稿" opens="/reports" />
    </template>
  </ListPage>
</template>
