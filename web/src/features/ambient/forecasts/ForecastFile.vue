<script setup lang="ts">
import '../quality/quality.css'
import { useRoute } from 'vue-router'
import { get } from '@/api/client'
import { words } from '@/api/words'
import { usePage } from '@/frame/usePage'
import DetailPage from '@/ui/DetailPage.vue'
import LoadState from '@/ui/LoadState.vue'
import { useLoad } from '@/ui/useLoad'
import { dayName, shortText } from '@/ui/format'
import { rangeText, valueText, type ForecastRow } from './forecast'
import GradeChip from './GradeChip.vue'

/** A forecast that the statistical model of an earlier release stored. */
const id = String(useRoute().params.id)
const load = useLoad(() => get(`/api/forecasts/${id}`))
const titleOf = (forecast: ForecastRow) => `${forecast.name} ${dayName(forecast.day)}起报`
usePage(() => load.data.value && titleOf(load.data.value.forecast))

/** The forecast mean of one day, with its interval. */
function describeDay({ of, curve: { days } }: NonNullable<typeof load.data.value>['factors'][number], day: number) {
  const [mid, low, high] = [days.mid, days.low, days.high].map(values => valueText(values[day], of.decimals))
  return `${mid}（${low}～${high}）`
}
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <DetailPage :title="titleOf(data.forecast)" :state="data.forecast.reforecast ? { word: '回算', tone: 'paused' } : undefined"
        :subtitle="[
          data.forecast.scale === 'site' ? words.SiteKind[data.forecast.kind].word : `${data.stations}个空气站的平均`,
          `${data.forecast.issuedBy} ${shortText(data.forecast.issuedAt)} 发布`, `方法第${data.forecast.method}版`,
        ].join(' · ')" :sections="[{ key: 'curves', title: '预报和实况' }]">
        <template #head>
          <RouterLink v-if="data.forecast.scale === 'site'" :to="`/sites/${data.forecast.subjectId}`">点位档案</RouterLink>
        </template>
        <template #section-curves>
          <div class="quality">
            <table class="figures">
              <thead><tr><th class="words">日期</th><th v-for="day in data.forecast.days" :key="day.day">{{ dayName(day.day) }}</th></tr></thead>
              <tbody>
                <tr>
                  <td class="words">预报</td>
                  <td v-for="day in data.forecast.days" :key="day.day">
                    <GradeChip :state="day.likely" none="无类别" /> {{ rangeText(day) }} {{ day.primary.join('、') }}
                  </td>
                </tr>
                <tr>
                  <td class="words">实况</td>
                  <td v-for="(day, at) in data.forecast.days" :key="day.day">
                    <GradeChip :state="data.forecast.checks[at]?.came" :none="data.forecast.checks[at] ? '数据不足' : '未检验'" />
                  </td>
                </tr>
                <tr v-for="factor in data.factors" :key="factor.of.code">
                  <td class="words">{{ factor.of.name }} {{ factor.of.unit }}</td>
                  <td v-for="(_, day) in factor.curve.days.mid" :key="day">{{ describeDay(factor, day) }}</td>
                </tr>
              </tbody>
            </table>
          </div>
          <p class="hint note">该预报由已停用的统计模型生成，仅供查阅。各因子为预报的日均值（臭氧为日最大8小时均值），括号内为80%区间。</p>
        </template>
      </DetailPage>
    </template>
  </LoadState>
</template>

<style scoped>
.note { margin-top: var(--gap-3); }
</style>
