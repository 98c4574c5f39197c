<script setup lang="ts">
import '../quality/quality.css'
import type { Answer } from '@/api/served'
import { plainText } from '@/ui/format'
import AirBasis from '../quality/AirBasis.vue'
import GradeChip from '../quality/GradeChip.vue'
import { figure } from '../quality/quality'
import ChangeCell from './ChangeCell.vue'

/** Ranks and warnings, shared by the ranking page, bulletins and the public site. With `year`, each county links to its figures. */
defineProps<{ sheet: Answer<'/api/quality-ranks'>, year?: string }>()
const barStyle = (value: number | null, all: readonly (number | null)[]) => ({ width: `${100 * (value ?? 0) / (Math.max(...all.map(one => one ?? 0)) || 1)}%` })
</script>

<template>
  <div class="quality">
    <section v-if="sheet.air.length" class="card">
      <header><h2>空气质量</h2></header>
      <p v-if="sheet.air.some(row => row.basis?.waitingHours)" class="warning waiting">
        有可疑数据尚待核实，未计入下表，核实后名次可能变化。<RouterLink v-if="year" to="/site-suspects?state=waiting">去核实</RouterLink>
      </p>
      <div class="rolls" tabindex="0" role="group" aria-label="空气质量排名">
        <table class="figures">
          <thead>
            <tr>
              <th scope="col">名次</th><th scope="col" class="words">区县</th><th scope="col">综合指数</th>
              <th scope="col" class="plot"><span class="only-read">图</span></th>
              <th scope="col">同比</th><th scope="col">PM2.5<small>μg/m³</small></th><th scope="col">同比</th><th scope="col">优良<small>/ 有效天数</small></th>
              <th scope="col">优良比例<small>%</small></th><th scope="col">同比<small>百分点</small></th>
              <th v-if="sheet.whole.basis" scope="col" class="words">评价点位</th>
            </tr>
          </thead>
          <tbody>
            <tr v-for="row in sheet.air.length > 1 ? [...sheet.air, sheet.whole] : sheet.air" :key="row.division" :class="{ sum: row === sheet.whole }">
              <td>{{ figure(row.rank) }}</td>
              <th scope="row" class="words">
                <RouterLink v-if="year" :to="`/air?part=months&place=${row.division}&year=${year}`">{{ row.name }}</RouterLink>
                <template v-else>{{ row.name }}</template>
              </th>
              <td>{{ row.composite === null ? '天数不足' : figure(row.composite, 2) }}</td>
              <td class="plot"><i class="bar" :style="barStyle(row.composite, sheet.air.map(one => one.composite))" /></td>
              <ChangeCell :change="row.compositeChange" /><td>{{ figure(row.fineParticles) }}</td><ChangeCell :change="row.fineParticlesChange" />
              <td>{{ row.days ? `${row.goodDays} / ${row.days}` : '—' }}</td><td>{{ figure(row.goodPercent, 1) }}</td>
              <ChangeCell :change="row.goodChange" rises unit="" />
              <td v-if="row.basis" class="words long basis"><AirBasis :basis="row.basis" /></td>
            </tr>
          </tbody>
        </table>
      </div>
    </section>
    <div v-if="sheet.sections.length" class="beside">
      <section class="card">
        <header><h2>地表水</h2><RouterLink v-if="year" :to="`/water?year=${year}`">各月水质</RouterLink></header>
        <div class="rolls">
          <table class="figures">
            <thead>
              <tr>
                <th scope="col">名次</th><th scope="col" class="words">区县</th><th scope="col">水质指数</th>
                <th scope="col" class="plot"><span class="only-read">图</span></th><th scope="col">同比</th><th scope="col">优良 / 断面</th>
              </tr>
            </thead>
            <tbody>
              <tr v-for="row in sheet.water" :key="row.division">
                <td>{{ figure(row.rank) }}</td><th scope="row" class="words">{{ row.name }}</th><td>{{ figure(row.index, 2) }}</td>
                <td class="plot"><i class="bar" :style="barStyle(row.index, sheet.water.map(one => one.index))" /></td><ChangeCell :change="row.indexChange" />
                <td>{{ row.sections ? `${row.good} / ${row.sections}` : '—' }}</td>
              </tr>
            </tbody>
          </table>
        </div>
      </section>
      <section class="card">
        <header><h2>各断面</h2></header>
        <div class="rolls">
          <table class="figures">
            <thead><tr><th v-for="head in ['断面', '类别', '上年同期', '主要污染指标']" :key="head" scope="col" class="words">{{ head }}</th></tr></thead>
            <tbody>
              <tr v-for="(row, at) in sheet.sections" :key="at">
                <th scope="row" class="words">{{ plainText(row.name) }} <span class="hint">{{ row.county }}{{ row.countyOnly ? '，仅区县评价' : '' }}</span></th>
                <td class="words"><GradeChip :grade="row.grade" /></td><td class="words">{{ row.before?.name ?? '—' }}</td>
                <td class="words long">{{ row.polluting || '无' }}</td>
              </tr>
            </tbody>
          </table>
        </div>
      </section>
    </div>
    <section class="card">
      <header><h2>预警</h2><RouterLink v-if="year" :to="`/quality-targets?year=${year}`">目标跟踪</RouterLink></header>
      <p v-if="!sheet.warnings.length" class="hint">无落后于既定目标或明显变差的区县。</p>
      <p v-for="(one, at) in sheet.warnings" :key="at" class="warning"><b>{{ one.name }}</b>{{ plainText(one.text) }}</p>
    </section>
    <div><p v-for="note in sheet.notes" :key="note" class="hint">{{ note }}</p></div>
  </div>
</template>

<style scoped>
.figures .plot { width: 20%; text-align: left; }
.warning { margin-top: 4px; padding-left: var(--gap-2); border-left: 3px solid var(--alarm-orange); }
.waiting { margin-bottom: var(--gap-3); }
.figures .basis { width: 26%; min-width: 14em; font-weight: 400; }
.warning b { margin-right: var(--gap-2); }
@media (max-width: 600px) { .plot { display: none; } }
</style>
