<script setup lang="ts">
import { useRoute } from 'vue-router'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { dayName, minuteText, plainText } from '@/ui/format'
import { gradesText, indexText, issuedText } from './forecast'

type Forecast = Schemas['OfficialForecastStateMachineRow']

const id = String(useRoute().params.id)
const said = (it: Forecast) => it.wordings[it.wordings.length - 1]!
// Beside a range the grade is left empty, so that it follows the new range.
const given = (it: Forecast) =>
  ({ range: indexText(said(it)), grade: indexText(said(it)) ? '' : gradesText(said(it)), primary: said(it).primary.join('、'), words: said(it).words })
</script>

<template>
  <WorkflowPage :path="`/api/official-forecasts/${id}`" topic="official-forecasts" :title="it => `${it.areaName}${dayName(it.day)}空气质量预报`"
    :state="it => words.OfficialForecastState[it.state]" :given="given" :looks="{ revise: { primary: true } }"
    :facts="it => [
      ['AQI范围', indexText(said(it))], ['级别', gradesText(said(it))], ['首要污染物', said(it).primary.join('、')], ['预报说明', said(it).words],
      ['发布单位', it.issuer], ['发布时间', issuedText(it.issuedAt)], ['录入人', it.enteredBy], ['录入时间', minuteText(it.wordings[0]!.at)],
    ]">
    <template #default="{ thing }">
      <h2 v-if="thing.wordings.length > 1" class="part">订正前的内容</h2>
      <p v-for="(one, at) in thing.wordings.slice(0, -1)" :key="at">
        {{ minuteText(one.at) }}起：{{ gradesText(one) }} {{ indexText(one) }} {{ one.primary.join('、') }} {{ plainText(one.words) }}
      </p>
      <p class="hint part">
        <RouterLink :to="`/forecast-comparison?division=${thing.division}`">预报检验</RouterLink>按当时已经录入的内容计算，事后订正或者撤回不改变结果。
      </p>
    </template>
  </WorkflowPage>
</template>

<style scoped>
.part { margin-top: var(--gap-4); }
</style>
