<script setup lang="ts">
import '../quality/quality.css'
import { computed, ref, watch } from 'vue'
import { get, queryText } from '@/api/client'
import type { Schemas } from '@/api/served'
import { useDivisions } from '@/frame/divisions'
import PageTitle from '@/frame/PageTitle.vue'
import DayRange from '@/ui/DayRange.vue'
import DivisionSelect from '@/ui/DivisionSelect.vue'
import LoadState from '@/ui/LoadState.vue'
import EmptyState from '@/ui/EmptyState.vue'
import PageButton from '@/ui/PageButton.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { dayName, today } from '@/ui/format'
import GradeChip from '../quality/GradeChip.vue'
import { useQuestion } from './useQuestion'

/** 预报检验: the scores of the official forecasts for each day ahead, and below them the days that were counted. */
const [{ said, ask }, divisions] = [useQuestion(), useDivisions()]
const query = computed(() => ({
  division: said('division') ?? divisions.area, from: said('from') ?? today(-30), to: said('to') ?? today(),
}))
const load = useLoad(() => get('/api/forecasts/comparison', query.value))
watch(() => queryText(query.value), () => void load.reload())
useLive('official-forecasts', () => void load.reload())

const [chosenLead, onlyHeavy] = [ref(1), ref(false)]
const leads = computed(() => load.data.value?.scores.map(one => one.lead) ?? [])
const lead = computed(() => (leads.value.includes(chosenLead.value) ? chosenLead.value : leads.value[0] ?? 0))
const days = computed(() => (load.data.value?.days ?? [])
  .map(day => ({ ...day, forecast: day.forecasts.find(one => one.lead === lead.value) }))
  .filter(day => day.heavy || (onlyHeavy.value ? day.forecast?.heavy : day.forecast)).reverse())

const describeLead = (count: number) => (count ? `提前${count}天` : '当天')
const formatAccuracy = (of: Schemas['CompareForecastsAccuracy']) => (of.days ? `${Math.round(100 * of.hits / of.days)}%（${of.hits}/${of.days}）` : '—')
</script>

<template>
  <div class="quality">
    <header>
      <PageTitle />
      <DivisionSelect :model-value="query.division" class="place" aria-label="地区" @update:model-value="division => ask({ division })" />
      <DayRange :from="query.from" :to="query.to" @update:from="from => ask({ from })" @update:to="to => ask({ to })" />
    </header>
    <LoadState v-slot="{ data }" :load="load">
      <p v-if="data.scores.length">
        本页将空气质量预报与实测结果逐日对比，统计预报的准确率。所选时段内，{{ data.name }}共{{ data.days.length }}天有实测结果，其中重污染（AQI高于{{ data.rules.heavyAbove }}）{{
          data.days.filter(day => day.heavy).length }}天。{{ data.late ? `另有${data.late}条预报为事后录入或订正，不参与统计。` : '' }}
      </p>
      <EmptyState v-if="!data.scores.length" kind="empty" class="card" title="所选时段暂无可对比的预报"
        :detail="`本页将空气质量预报与实测结果逐日对比，统计准确率。请在预报日之前录入正式预报，当天结束并取得实测结果后自动对比。${data.late ? `${data.late}条事后录入或订正的预报不参与统计。` : ''}`">
        <PageButton to="/official-forecasts" />
      </EmptyState>
      <template v-else>
        <section class="card rolls">
          <table class="figures">
            <thead>
              <tr>
                <th class="words">预报提前量</th><th>对比天数</th><th>重污染报中（天）</th><th>漏报（天）</th><th>空报（天）</th><th>重污染当天无预报（天）</th>
                <th>AQI范围准确率</th><th>级别准确率</th><th>首要污染物准确率</th>
              </tr>
            </thead>
            <tbody>
              <tr v-for="one in data.scores" :key="one.lead">
                <td class="words">{{ describeLead(one.lead) }}</td><td>{{ one.heavy.days }}</td>
                <td>{{ one.heavy.hits }}</td><td :class="{ wrong: one.heavy.misses }">{{ one.heavy.misses }}</td>
                <td :class="{ wrong: one.heavy.falseAlarms }">{{ one.heavy.falseAlarms }}</td><td>{{ one.unforecast }}</td>
                <td>{{ formatAccuracy(one.range) }}</td><td>{{ formatAccuracy(one.grade) }}</td><td>{{ formatAccuracy(one.primary) }}</td>
              </tr>
            </tbody>
          </table>
        </section>
        <p class="hint">
          漏报指出现重污染但未报出，空报指预报重污染但未出现；预报范围的上限达到重污染即视为报出。预报仅有一个数值时，按上下{{ data.rules.rangePercent }}%确定范围。
          “提前1天”取前一天结束前录入的预报，“当天”取当天{{ data.rules.sameDayUntilHour }}时前录入的预报。
        </p>
        <section class="card rolls">
          <header>
            <h2>逐日对照</h2>
            <el-checkbox v-model="onlyHeavy">仅看预报或出现重污染的日期</el-checkbox>
            <el-radio-group :model-value="lead" aria-label="时效" @update:model-value="chosenLead = Number($event)">
              <el-radio-button v-for="one in leads" :key="one" :value="one">{{ describeLead(one) }}</el-radio-button>
            </el-radio-group>
          </header>
          <table class="figures">
            <thead><tr><th class="words">日期</th><th class="words">实测</th><th class="words">正式预报</th></tr></thead>
            <tbody>
              <tr v-for="day in days" :key="day.day">
                <td class="words">{{ dayName(day.day) }}</td>
                <td class="words"><GradeChip :grade="day.came.grade" /> {{ day.came.index }} {{ day.came.primary.join('、') }}</td>
                <td class="words">
                  <template v-if="day.forecast">
                    <RouterLink :to="day.forecast.path" class="said">{{ day.forecast.text }}</RouterLink>
                    <StateTag v-if="day.forecast.heavy && day.heavy" word="报中" tone="good" />
                    <StateTag v-else-if="day.forecast.heavy || day.heavy" :word="day.heavy ? '漏报' : '空报'" tone="bad" />
                  </template>
                  <span v-else class="hint">无预报</span>
                </td>
              </tr>
              <tr v-if="!days.length"><td colspan="3" class="words hint">暂无符合条件的日期。</td></tr>
            </tbody>
          </table>
        </section>
      </template>
    </LoadState>
  </div>
</template>

<style scoped>
.place { width: 170px; } .wrong { color: var(--overdue-text); } .said { margin-right: var(--gap-2); }
</style>
