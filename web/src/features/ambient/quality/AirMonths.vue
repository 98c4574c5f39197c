<script setup lang="ts">
import { computed } from 'vue'
import StateTag from '@/ui/StateTag.vue'
import { dayName } from '@/ui/format'
import GradeLegend from './GradeLegend.vue'
import { figure, type AirYear } from './quality'

/** The year against the standard, pollutant by pollutant, and each of its months. */
const props = defineProps<{ year: AirYear }>()
defineEmits<{ days: [last: string | undefined] }>()

const factorOf = (code: string) => props.year.factors.find(one => one.code === code)!
const verdict = computed(() => {
  const { meets, ended } = props.year.whole
  if (meets === null) return { word: ended ? '有效天数不足，不作达标评价' : `至${dayName(props.year.until)}，年终后评价是否达标`, tone: 'plain' } as const
  return meets ? { word: '达标', tone: 'good' } as const : { word: '不达标', tone: 'bad' } as const
})
const lastDayOf = (period: string) => props.year.days.filter(one => one.day.startsWith(period)).pop()?.day
</script>

<template>
  <section class="card">
    <header>
      <h2>{{ year.name }}{{ year.whole.name }} <StateTag v-bind="verdict" /></h2>
      <span class="hint">按 {{ year.whole.standard }} 二级限值、{{ year.whole.method }}</span>
    </header>
    <div class="parts">
      <div v-for="part in year.whole.parts" :key="part.code" :class="{ over: (part.value ?? 0) > part.limit }">
        <h3>{{ factorOf(part.code).name }} <small>{{ part.byPercentile ? `第${part.percentile}百分位数` : '均值' }}</small></h3>
        <p><b>{{ figure(part.value, factorOf(part.code).decimals) }}</b> <small>{{ factorOf(part.code).unit }}</small></p>
        <p class="gauge" aria-hidden="true"><i :style="{ width: `${Math.min(100, 70 * (part.value ?? 0) / part.limit)}%` }" /></p>
        <small>{{ (part.value ?? 0) > part.limit ? '高于' : '' }}限值 {{ part.limit }}，有效 {{ part.days }} 天</small>
        <small v-if="!part.byPercentile" :class="{ high: (part.high ?? 0) > part.dayLimit }">
          第{{ part.percentile }}百分位 {{ figure(part.high) }}，{{ (part.high ?? 0) > part.dayLimit ? '高于' : '限' }} {{ part.dayLimit }}
        </small>
      </div>
    </div>
  </section>
  <section class="card">
    <header><h2>各月</h2><GradeLegend :grades="year.grades" /></header>
    <div class="rolls">
      <table class="figures">
        <thead>
          <tr>
            <th scope="col" class="words">月份</th><th scope="col" class="words">各级别天数</th><th scope="col">优良<small>/ 有效天数</small></th>
            <th scope="col">优良比例<small>%</small></th>
            <th v-for="one in year.factors" :key="one.code" scope="col">{{ one.name }}<small>{{ one.unit }}</small></th>
            <th scope="col">综合指数</th><th scope="col" class="words">依据</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="row in [...year.months, year.whole]" :key="row.period" :class="{ sum: row === year.whole }">
            <th scope="row" class="words">
              <button type="button" class="as-link" @click="$emit('days', lastDayOf(row.period))">{{ row === year.whole ? '全年' : row.name.slice(5) }}</button>
              {{ row.ended ? '' : '至今' }}
            </th>
            <td>
              <p class="grades">
                <i v-for="(grade, at) in year.grades" :key="at" :style="{ flexGrow: row.gradeDays[at], background: grade.colour }"
                  :title="`${grade.name} ${row.gradeDays[at]} 天`" />
              </p>
            </td>
            <td>{{ row.days ? `${row.goodDays} / ${row.days}` : '—' }}</td><td>{{ figure(row.goodPercent, 1) }}</td>
            <td v-for="one in year.factors" :key="one.code">{{ figure(row.parts.find(part => part.code === one.code)?.value, one.decimals) }}</td>
            <td>{{ row.composite === null ? `不足 ${row.neededDays} 天` : figure(row.composite, 2) }}</td><td class="words">{{ row.standard }}</td>
          </tr>
        </tbody>
      </table>
    </div>
    <p class="hint">臭氧和一氧化碳取百分位数，其余取均值。限值和权重随标准修订而变，依据不同的综合指数不能直接比较。</p>
  </section>
</template>

<style scoped>
.parts { display: grid; grid-template-columns: repeat(auto-fit, minmax(160px, 1fr)); gap: var(--gap-4); }
.parts small { color: var(--ink-2); font-size: 12px; font-weight: 400; } .parts div > small { display: block; }
b { font-size: var(--text-figure); }
.gauge { position: relative; height: 8px; margin-bottom: 4px; background: var(--line); }
.gauge::after { content: ''; position: absolute; top: -3px; bottom: -3px; left: 70%; border-left: 2px solid var(--ink); }
.gauge i { display: block; height: 100%; background: var(--series-1); }
.over b, .parts small.high { color: var(--overdue-text); } .over .gauge i { background: var(--overdue); }
.grades { display: flex; min-width: 150px; height: 12px; background: var(--page); }
</style>
