<script setup lang="ts">
import { computed, ref } from 'vue'
import { get } from '@/api/client'
import { usePage } from '@/frame/usePage'
import RequestButton from '@/ui/RequestButton.vue'
import DateTimeText from '@/ui/DateTimeText.vue'
import LoadState from '@/ui/LoadState.vue'
import SeriesChart from '@/ui/SeriesChart.vue'
import StateTag from '@/ui/StateTag.vue'
import type { ChartBand, ChartSeries } from '@/ui/chart/series'
import { useLive } from '@/ui/useLive'
import { useFollowingLoad } from '@/ui/useLoad'
import { plainText, toMillis } from '@/ui/format'
import { choicesFrom } from '@/ui/formOptions'
import { faults, kwText, meterKinds, meterStates, type MeterRow } from './meter'

const page = usePage(() => load.data.value?.enterpriseName)
const enterprise = page.param('enterprise')
const day = ref<string | null>(typeof page.route.query.day === 'string' ? page.route.query.day : null)
const load = useFollowingLoad(() => get(`/api/meters/plants/${enterprise}`, { day: day.value ?? '' }))
useLive('meters', () => void load.reload())

const groups = computed(() =>
  (['production', 'treatment', 'total'] as const)
    .map(kind => ({ kind, meters: (load.data.value?.meters ?? []).filter(one => one.meter.kind === kind) }))
    .filter(group => group.meters.length),
)
const seriesOf = (kind: MeterRow['kind']): ChartSeries[] =>
  groups.value
    .find(group => group.kind === kind)!
    .meters.map(one => ({ key: one.meter.id, name: one.meter.name, unit: '千瓦', points: one.points.map(point => [toMillis(point.at), point.kw] as const) }))
const bands = computed<ChartBand[]>(() =>
  (load.data.value?.violations ?? [])
    .filter(one => one.fault === 'during')
    .map(one => ({ from: toMillis(one.fromAt), to: toMillis(one.toAt), kind: 'invalid' as const, label: '治理未运行' })),
)
const nameOf = (id: string) => load.data.value?.meters.find(one => one.meter.id === id)?.meter.name ?? '已停用设备'
const maxKwh = computed(() => Math.max(1, ...(load.data.value?.days ?? []).map(one => one.productionKwh)))

const offerMeters = (kind: MeterRow['kind']) => ({ choices: choicesFrom(load.data.value?.meters.map(one => one.meter).filter(one => one.kind === kind)) })
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <div class="plant">
        <header class="card head">
          <div>
            <h1>{{ plainText(data.enterpriseName) }}</h1>
            <p class="hint"><DateTimeText :value="data.from" /> 至 <DateTimeText :value="data.until" /> 的用电</p>
          </div>
          <div class="tools">
            <el-date-picker v-model="day" type="date" value-format="YYYY-MM-DD" placeholder="最近24小时" aria-label="选择日期" />
            <RequestButton path="/api/meters/linkages" word="设置联动关系" verb="保存" permission="editSources" secondary
              next="生产设施运行而治理设施未同步运行达到规则的分钟数，即列为问题并转线索。" :initial="() => ({ relation: 'all', leadMinutes: 0, lagMinutes: 0 })"
              :overrides="{ production: offerMeters('production'), treatment: offerMeters('treatment') }" :extra-body="{ enterpriseId: enterprise }"
              @done="load.reload()" />
          </div>
        </header>
        <section v-for="group in groups" :key="group.kind" class="card">
          <h2>{{ meterKinds[group.kind].word }}</h2>
          <div class="facts">
            <div v-for="one in group.meters" :key="one.meter.id" class="fact">
              <b>{{ one.meter.name }}</b> <StateTag v-bind="meterStates[one.meter.meterState]" />
              <p>{{ kwText(one.meter.kw) }} <span class="hint">/ 额定 {{ one.meter.ratedKw }} 千瓦</span></p>
              <p v-if="one.covered > 0" class="hint">本时段 {{ one.kwh.toFixed(0) }} 千瓦时，数据覆盖 {{ (one.covered * 100).toFixed(0) }}%</p>
              <p v-else class="hint">本时段无用电数据</p>
            </div>
          </div>
          <SeriesChart v-if="group.meters.some(one => one.points.length)" :series="seriesOf(group.kind)" :bands="bands" :height="220"
            :label="`${meterKinds[group.kind].word}功率曲线，治理设施未运行的时段已标出`" />
          <p v-else class="hint">该时段未收到读数。</p>
        </section>
        <section class="card">
          <h2>未同步运行</h2>
          <p v-if="!data.violations.length" class="hint">该时段未发现治理设施未同步运行。</p>
          <ul v-else class="plain">
            <li v-for="one in data.violations" :key="one.id">
              <StateTag v-bind="faults[one.fault]" /> {{ one.say }}
              <StateTag v-if="one.goingOn" word="仍在继续" tone="bad" /> <StateTag v-if="one.clue" word="已转线索" tone="near" />
            </li>
          </ul>
        </section>
        <section class="card">
          <h2>联动关系</h2>
          <p v-if="!data.linkages.length" class="hint">尚未设置联动关系，无法判断治理设施是否同步运行。</p>
          <ul v-else class="plain">
            <li v-for="one in data.linkages" :key="one.id">
              <b>{{ one.name }}</b>：{{ one.production.map(nameOf).join('、') }} 运行时，{{ one.treatment.map(nameOf).join('、') }}
              {{ one.relation === 'all' ? '须全部运行' : '须至少一台运行' }}<template v-if="one.leadMinutes">，提前 {{ one.leadMinutes }} 分钟启动</template>
              <template v-if="one.lagMinutes">，延后 {{ one.lagMinutes }} 分钟停止</template>
            </li>
          </ul>
        </section>
        <section class="card">
          <h2>近30日生产用电</h2>
          <p v-if="!data.days.length" class="hint">满一日后开始统计。</p>
          <div v-else class="bars" role="img" :aria-label="`近30日生产用电，最多${maxKwh.toFixed(0)}千瓦时`">
            <div v-for="one in data.days" :key="one.day" class="bar" :title="`${one.day} 生产 ${one.productionKwh} 千瓦时，治理 ${one.treatmentKwh} 千瓦时`">
              <i :style="{ height: `${Math.max(1, one.productionKwh / maxKwh * 90)}px` }" />
              <span>{{ one.day.slice(8) }}</span>
            </div>
          </div>
        </section>
      </div>
    </template>
  </LoadState>
</template>

<style scoped>
.plant { display: flex; flex-direction: column; gap: var(--gap-4); max-width: 1180px; }
.head, .tools { display: flex; flex-wrap: wrap; justify-content: space-between; align-items: center; gap: var(--gap-3); }
h2 { margin-bottom: var(--gap-2); }
.facts { display: flex; flex-wrap: wrap; gap: var(--gap-3); margin-bottom: var(--gap-2); }
.fact { padding: var(--gap-2) var(--gap-3); border: 1px solid var(--line); border-radius: var(--radius); min-width: 210px; }
.fact p { margin: 2px 0 0; }
.plain { list-style: none; margin: 0; padding: 0; line-height: 2; }
.bars { display: flex; align-items: flex-end; gap: 4px; height: 116px; }
.bar {
  flex: 1; display: flex; flex-direction: column; align-items: center; justify-content: flex-end;
  font-size: 12px; color: var(--ink-2, #5b6b64); min-width: 0;
}
.bar i { display: block; width: 70%; background: var(--accent); border-radius: 2px 2px 0 0; }
</style>
