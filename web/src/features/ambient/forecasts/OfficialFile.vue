<script setup lang="ts">
import { useRoute } from 'vue-router'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { dayName, plainText, shortText } from '@/ui/format'
import { gradesText, indexText, issuedText } from './forecast'

type Forecast = Schemas['OfficialForecastStateMachineRow']

const id = String(useRoute().params.id)
const latestOf = (it: Forecast) => it.wordings[it.wordings.length - 1]!
// When there is an AQI range, the grade is left empty, so that it is derived from the new range.
const initialValues = (it: Forecast) =>
  ({ range: indexText(latestOf(it)), grade: indexText(latestOf(it)) ? '' : gradesText(latestOf(it)), primary: latestOf(it).primary.join('、'),
    words: latestOf(it).words })
</script>

<template>
  <WorkflowPage :path="`/api/official-forecasts/${id}`" topic="official-forecasts" :title="it => `${it.areaName}${dayName(it.day)}空气质量预报`"
    :state="it => words.OfficialForecastState[it.state]" :initial="initialValues" :looks="{ revise: { primary: true } }"
    :facts="it => [
      ['AQI范围', indexText(latestOf(it))], ['级别', gradesText(latestOf(it))], ['首要污染物', latestOf(it).primary.join('、')], ['预报说明', latestOf(it).words],
      ['发布单位', it.issuer], ['发布时间', issuedText(it.issuedAt)], ['录入人', it.enteredBy], ['录入时间', shortText(it.wordings[0]!.at)],
    ]">
    <template #default="{ thing }">
      <h2 v-if="thing.wordings.length > 1" class="part gap-above">订正前的内容</h2>
      <p v-for="(one, at) in thing.wordings.slice(0, -1)" :key="at">
        {{ shortText(one.at) }}起：{{ gradesText(one) }} {{ indexText(one) }} {{ one.primary.join('、') }} {{ plainText(one.words) }}
      </p>
      <p class="hint part gap-above">
        <RouterLink :to="`/forecast-comparison?division=${thing.division}`">预报检验</RouterLink>按当时已录入的内容计算，事后订正或撤回不改变结果。
      </p>
    </template>
  </WorkflowPage>
</template>
