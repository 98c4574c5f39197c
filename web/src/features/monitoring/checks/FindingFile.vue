<script setup lang="ts">
import { computed, ref } from 'vue'
import { get } from '@/api/client'
import HitClues from '@/features/matters/targeting/HitClues.vue'
import { usePage } from '@/frame/usePage'
import RequestForm from '@/ui/RequestForm.vue'
import DateTimeText from '@/ui/DateTimeText.vue'
import DetailPage from '@/ui/DetailPage.vue'
import FactList from '@/ui/FactList.vue'
import LoadState from '@/ui/LoadState.vue'
import SeriesChart from '@/ui/SeriesChart.vue'
import StateTag from '@/ui/StateTag.vue'
import type { ChartBand, ChartSeries, LimitLine } from '@/ui/chart/series'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { DAY, isoText, minuteText, plainText, shortText, stretchText, toMillis } from '@/ui/format'
import FindingWeighed from './FindingWeighed.vue'
import { severities, short, standing } from './check'

const page = usePage(() => load.data.value && `${load.data.value.name} ${load.data.value.enterpriseName}`)
const id = page.param('id')
const load = useLoad(() => get(`/api/findings/${id}`))
useLive('findings', () => void load.reload())

/** The finding's period, extended by a margin before and after it. */
const chartRange = computed(() => {
  const file = load.data.value
  if (!file || file.code.startsWith('L')) return undefined
  const [from, to] = [toMillis(file.fromAt), toMillis(file.toAt)]
  const margin = Math.min(Math.max(to - from, DAY), 4 * DAY)
  return { from: isoText(from - margin), to: isoText(Math.min(to + margin, Math.max(to, Date.now()))) }
})
const series = useLoad(async () => {
  const [file, span] = [load.data.value, chartRange.value]
  if (!file || !span) return undefined
  const minutes = toMillis(file.toAt) - toMillis(file.fromAt) < 6 * 3_600_000 && file.say.startsWith('分钟值')
  return get('/api/readings/series', {
    outlet: file.outletId, kind: minutes ? 'minute' : 'hour', ...span, ...(file.factor ? { codes: file.factor } : {}), value: 'judged',
  })
}, false)
/** Context charts shown beside the hourly values: power, door events, arrivals, and the data that a model used. */
const contextLoad = useLoad(() => get(`/api/findings/${id}/charts`))
void (async () => { await load.reload(); await series.reload() })()

/** Link to the same hours on the readings page. */
const readingsLink = computed(() => {
  const [file, span] = [load.data.value, chartRange.value]
  const formatRange = (from: string, to: string) => [from, to].map(at => minuteText(at).replace(' ', 'T')).join('~')
  return { path: '/readings', query: { outlets: file?.outletId, factors: file?.factor || undefined, period: span && formatRange(span.from, span.to) } }
})

// Whether the values lie in a narrow range. On an axis from zero, a ceiling or a step in a pH or a steady flow would look like a flat line.
function isNarrow(values: (number | null)[]) {
  const knownValues = values.filter(value => value !== null)
  return Math.min(...knownValues) > 0.7 * Math.max(...knownValues)
}

// Models P33 and P34 concern the shape of a curve, whatever its level.
const isShapeModel = computed(() => ['P33', 'P34'].includes(load.data.value?.code ?? ''))

const contextCharts = computed(() =>
  (contextLoad.data.value ?? []).map(one => ({
    ...one,
    series: one.lines.map(line => ({
      key: line.key, name: line.name, unit: one.unit, points: line.points.map(point => [toMillis(point.at), point.value] as const),
      reckoned: line.reckoned, farFromNought: isShapeModel.value || isNarrow(one.lines.flatMap(each => each.points.map(point => point.value))),
      spread: line.points.some(point => point.low !== null) ? line.points.map(point => [toMillis(point.at), point.low, point.high] as const) : undefined,
    })) as ChartSeries[],
    shown: [
      ...(load.data.value ? [{ from: toMillis(load.data.value.fromAt), to: toMillis(load.data.value.toAt), kind: 'mark', label: '发现时段' }] : []),
      ...one.bands.map(band => ({ from: toMillis(band.from), to: toMillis(band.to), kind: 'missing', label: band.label })),
    ] as ChartBand[],
  })),
)

const charts = computed(() => (series.data.value?.factors ?? []).filter(one => one.points.length > 0).slice(0, 4).map(one => {
  const file = load.data.value!
  return {
    key: one.code,
    name: one.name,
    unit: one.unit,
    line: [
      {
        key: one.code, name: one.name, unit: one.unit,
        points: one.points.map(point => [toMillis(point.at), point.value, point.flag === 'N' ? null : `标记 ${point.flag}`] as const),
      },
    ] as ChartSeries[],
    limits: one.limits.flatMap(limit => (limit.upper === null ? [] : [{ value: limit.upper, label: limit.period }])) as LimitLine[],
    bands: [{ from: toMillis(file.fromAt), to: toMillis(file.toAt), kind: 'mark', label: file.name }] as ChartBand[],
  }
}))

const isDialogOpen = ref(false)
const isSetAside = computed(() => Boolean(load.data.value?.setAsideAt))
const acts = computed(() => (load.data.value?.maySetAside ? [{ key: 'reason', word: isSetAside.value ? '恢复' : '搁置', primary: !isSetAside.value }] : []))
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <DetailPage :title="data.name" :subtitle="`${data.code} · ${data.enterpriseName} · ${data.outletName} · ${data.factorName}`" :state="standing(data)"
        :acts="acts" @act="isDialogOpen = true"
        :sections="[
          { key: 'facts', title: '发现' },
          { key: 'chart', title: '数据' },
          { key: 'particulars', title: '详情和依据' },
          { key: 'score', title: '综合得分' },
          { key: 'besides', title: '同期其他发现', count: data.besides.length }
        ]">
        <template #head><StateTag v-bind="severities[data.severity]" /></template>
        <template #section-facts>
          <HitClues :id="data.id" />
          <p class="say">{{ plainText(data.say) }}</p>
          <FindingWeighed v-if="data.code.startsWith('P')" :finding="data" />
        </template>
        <template #section-chart>
          <p v-if="data.code.startsWith('L')" class="hint">该发现针对通讯线路；线路当前情况见<RouterLink to="/links">联网传输</RouterLink>。</p>
          <p v-if="charts.length === 0 && contextCharts.length === 0" class="hint">
            {{ series.loading.value || contextLoad.loading.value ? '正在读取数据。' : '该时段无可显示的数据。' }}
          </p>
          <template v-for="one in contextCharts" :key="one.key">
            <h3>{{ one.title }} <span class="hint">{{ one.unit }}</span></h3>
            <p class="hint">{{ one.note }}。</p>
            <SeriesChart :series="one.series" :bands="one.shown" :height="one.key === 'model' ? 340 : 220"
              :label="`${one.title}在${shortText(data.fromAt)}至${shortText(data.toAt)}前后的曲线，异常时段已标出`" />
          </template>
          <template v-for="one in charts" :key="one.key">
            <h3>{{ one.name }} <span class="hint">{{ one.unit }}</span></h3>
            <SeriesChart :series="one.line" :limits="one.limits" :bands="one.bands" :height="240"
              :label="`${one.name}在${shortText(data.fromAt)}至${shortText(data.toAt)}前后的曲线，异常时段已标出`" />
          </template>
          <p v-if="charts.length || contextCharts.length" class="hint">阴影为发现的时段。<RouterLink :to="readingsLink">查看监测数据</RouterLink></p>
        </template>
        <template #section-particulars>
          <FactList :facts="[
            ['企业', data.enterpriseName, `/sources/${data.enterpriseId}`], ['排放口', data.outletName], ['因子', data.factorName],
            ['时段', stretchText(data.fromAt, data.toAt)], ['统计量', short(data.statistic)], ['阈值', short(data.threshold)], ['含义', data.means],
            ['方法', data.method], ['模型', data.method && '在模型库中查看', `/model-library?model=${data.code}`], ['核查设置', data.thresholds],
            ['依据', `${data.source} · ${data.ruleTitle}`, `/rules/${data.ruleDigest}`],
            ['发现时间', shortText(data.foundAt)], ['最近核查', data.lookedAt && shortText(data.lookedAt)],
            ['不再成立', data.goneAt && `补传或更正后重新核查，自${shortText(data.goneAt)}起不再成立，记录保留备查。`],
            ['搁置', data.setAsideAt && `${data.setAsideBy ?? ''} · ${shortText(data.setAsideAt)}：${data.setAsideReason ?? ''}`],
          ]" />
        </template>
        <template #section-score>
          <p>本项：权重 {{ short(data.weight) }} × 得分 {{ short(data.score) }} = <b>{{ short(data.weight * data.score) }}</b></p>
          <p v-if="data.reasons.length">
            该排放口 {{ data.scoreDays }} 天内同一原因的综合得分：<b>{{ short(data.combined) }}</b>（{{ data.reasons.join('；') }}）。线索的阈值是 {{ short(data.clueFrom) }}。
          </p>
          <p v-else>该排放口 {{ data.scoreDays }} 天内有效发现的综合得分：<b>{{ short(data.combined) }}</b>（1 − 各项核查最高的“1 − 权重 × 得分”之积），达到 {{ short(data.clueFrom) }} 转为线索。</p>
          <p v-if="data.clue">
            已于 <DateTimeText :value="data.clue.toldAt" /> 以综合得分 {{ short(data.clue.score) }}
            转为执法线索。<a v-if="data.clue.fileId" :href="`/api/files/${data.clue.fileId}`">下载证据表</a>
          </p>
          <p v-else class="hint">尚未按综合得分转为线索。</p>
        </template>
        <template #section-besides>
          <p v-if="data.besides.length === 0" class="hint">同期无其他发现。</p>
          <table v-else>
            <thead>
              <tr>
                <th scope="col">核查</th>
                <th scope="col">因子</th>
                <th scope="col">开始</th>
                <th scope="col" class="right">权重×得分</th>
                <th scope="col">计入</th>
                <th scope="col">说明</th>
              </tr>
            </thead>
            <tbody>
              <tr v-for="one in data.besides" :key="one.id">
                <td><RouterLink :to="`/findings/${one.id}`">{{ one.name }}</RouterLink></td>
                <td>{{ one.factorName }}</td>
                <td><DateTimeText :value="one.fromAt" /></td>
                <td class="right">{{ short(one.part) }}</td>
                <td>{{ one.counted ? '计入' : '不计' }}</td>
                <td>{{ plainText(one.say) }}</td>
              </tr>
            </tbody>
          </table>
        </template>
      </DetailPage>
      <RequestForm v-model:open="isDialogOpen" :path="`/api/findings/${id}/${isSetAside ? 'take-up' : 'set-aside'}`"
        :title="isSetAside ? '恢复该发现' : '搁置该发现'" :verb="isSetAside ? '恢复' : '搁置'" :extra-body="{ version: data.version }"
        :next="isSetAside ? '记入您的姓名、岗位和时间；恢复后重新计入综合得分。' : '记入您的姓名、岗位和时间；搁置后不再计入综合得分，发现本身保留，可恢复。'"
        :success="isSetAside ? '已恢复，重新计入综合得分' : '已搁置，不再计入综合得分；发现本身保留'" @done="load.reload()" />
    </template>
  </LoadState>
</template>

<style scoped>
.say { font-size: 15px; margin: 0 0 var(--gap-3); overflow-wrap: anywhere; }
h3 { margin: var(--gap-2) 0; font-size: 14px; }
table { width: 100%; border-collapse: collapse; font-size: 13px; }
th, td { padding: 6px 8px; border-bottom: 1px solid var(--line); text-align: left; vertical-align: top; }
th { color: var(--ink-2); white-space: nowrap; }
.right { text-align: right; font-variant-numeric: tabular-nums; }
</style>
