<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { get } from '@/api/client'
import type { Schemas, EntityOf } from '@/api/served'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import RequestForm from '@/ui/RequestForm.vue'
import DeadlineTag from '@/ui/DeadlineTag.vue'
import SeriesChart from '@/ui/SeriesChart.vue'
import StateTag from '@/ui/StateTag.vue'
import { useFollowingLoad } from '@/ui/useLoad'
import { numberText, plainText, shortText, toMillis } from '@/ui/format'

type Value = Schemas['WatchValue']

/** 应急监测方案: for each point and factor, the limit, the latest result and the samples due and missed; then the charts and the results of every round. */
const props = defineProps<{ event: EntityOf<`/api/emergencies/${string}`> }>()
const emit = defineEmits<{ changed: [] }>()
const session = useSession()
const at = `/api/emergencies/${props.event.id}` as const
const plan = useFollowingLoad(() => get(`/api/emergencies/${props.event.id}/monitoring`))
const isEditable = computed(() => props.event.state !== 'reviewed' && session.may('standDuty'))
const valuesOf = (point: string, factor: string) =>
  props.event.values.filter(one => one.point === point && one.factor === factor).sort((a, b) => toMillis(a.at) - toMillis(b.at))
const rows = computed(() => (plan.data.value ?? []).flatMap(({ line, limit, limitText }, index, all) => {
  const [point, values] = [props.event.points.find(one => one.name === line.point), valuesOf(line.point, line.factor)]
  const span = all[index - 1]?.line.point === line.point ? 0 : all.filter(one => one.line.point === line.point).length
  return point ? [{ ...line, limit, limitText, place: point, values, last: values.at(-1), span }] : []
}))
const verdict = (value: Value) => (value.over ? { word: '超标', tone: 'bad' as const }
  : value.limit && !value.open ? { word: '达标', tone: 'good' as const } : { word: `未评价：${value.open ?? '没有限值'}`, tone: 'paused' as const })
const describeExcess = ({ over, number, limit }: Value) =>
  (over && number && limit?.upper && limit.lower === null && number > limit.upper ? `${numberText(number / limit.upper - 1, 3)} 倍` : '')
const rounds = computed(() => [...new Map(props.event.values.map(one => [one.round, one.at]))].sort((a, b) => a[0] - b[0]))

/** One chart for each factor and unit: a line for each point. */
const charts = computed(() => {
  const unitOf = (one: Value) => one.limit?.unit ?? one.unit
  const numericValues = props.event.values.filter(one => typeof one.number === 'number')
  return [...new Map(numericValues.map(one => [`${one.factor} ${unitOf(one)}`, one]))].map(([title, first]) => {
    const chartValues = numericValues.filter(one => one.factor === first.factor && unitOf(one) === unitOf(first))
    const limitValues = new Set(chartValues.flatMap(one => [one.limit?.lower, one.limit?.upper]).filter(end => typeof end === 'number'))
    return {
      title, limits: [...limitValues].map(value => ({ value, label: '限值' })),
      series: [...new Set(chartValues.map(one => one.point))].map(point => ({
        key: point, name: plainText(point), unit: unitOf(first),
        points: valuesOf(point, first.factor).filter(one => chartValues.includes(one)).map(one => [toMillis(one.at), one.number ?? null] as const),
      })),
    }
  })
})

const [isAdjustOpen, isStrikeOpen, version] = [ref(false), ref(false), ref(0)]
const [place, wrongValue] = [shallowRef<Schemas['WatchPoint']>(), shallowRef<Value>()]
const refreshVersion = async () => { version.value = (await get(at)).version }
async function openAdjust(point: Schemas['WatchPoint']) { await refreshVersion(); [place.value, isAdjustOpen.value] = [point, true] }
async function openStrike(value: Value) { await refreshVersion(); [wrongValue.value, isStrikeOpen.value] = [value, true] }
</script>

<template>
  <p v-if="!event.points.length" class="hint">暂无监测方案。“制定监测方案”列出常用的点位，之后逐个调整名称和位置。</p>
  <div v-else class="wide rolls">
    <table class="ruled">
      <thead><tr><th>点位</th><th>项目和限值</th><th>最新结果</th><th>下次最迟采样</th><th>缺测</th></tr></thead>
      <tbody>
        <tr v-for="row in rows" :key="row.point + row.factor">
          <td v-if="row.span" :rowspan="row.span">
            {{ plainText(row.point) }} <button v-if="isEditable" type="button" class="as-link" @click="openAdjust(row.place)">调整</button>
            <small>{{ row.place.everyHours ? `每 ${row.place.everyHours} 小时` : '频次未定' }}，{{ plainText(row.place.who || '采样人未定') }}</small>
            <small v-if="row.place.missedBefore">此前缺测 {{ row.place.missedBefore }} 项次</small>
          </td>
          <td>
            {{ plainText(row.factor) }} {{ row.limitText }}
            <small v-if="row.limit">{{ plainText(row.limit.basis) }}</small>
            <small v-else-if="row.place.standard">{{ words.WatchStandard[row.place.standard].word }}无该项限值，请设定参照限值</small>
            <small v-else>未选择评价标准，请调整点位</small>
          </td>
          <td v-if="row.last">
            <b :class="{ over: row.last.over }">{{ plainText(row.last.value) }}</b> {{ plainText(row.last.unit) }}
            <StateTag v-bind="verdict(row.last)" /> {{ describeExcess(row.last) }}
            <small>{{ shortText(row.last.at) }}{{ row.good > 1 ? `，连续 ${row.good} 次达标` : '' }}</small>
          </td>
          <td v-else class="hint">暂无</td>
          <td><DeadlineTag v-if="row.dueAt" :due="row.dueAt" /><span v-else class="hint">{{ row.place.stopped ? '已停止' : '未安排' }}</span></td>
          <td :class="{ over: row.missed }">{{ row.missed ? `${row.missed} 次` : '无' }}</td>
        </tr>
      </tbody>
    </table>
    <p v-if="event.state === 'responding' && rows.length && rows.every(row => row.settled)" role="status">
      <StateTag word="可建议终止应急监测" tone="good" /> 全部点位已连续达标（HJ 589-2021 第10章），经应急指挥机构批准后可终止。
    </p>
  </div>
  <section v-for="chart in charts" :key="chart.title">
    <h3 class="subheading">{{ plainText(chart.title) }}</h3>
    <SeriesChart :series="chart.series" :limits="chart.limits" :height="240" :label="`${chart.title}各点位的变化`" />
  </section>
  <template v-if="rounds.length">
    <h3 class="subheading">各轮结果 <small v-if="isEditable">如数值有误，请按原轮次重新录入；如点位或项目有误，请点击数值撤销</small></h3>
    <div class="wide rolls">
      <table class="ruled">
        <thead><tr><th>点位和项目</th><th v-for="[round, taken] in rounds" :key="round">第 {{ round }} 轮<small>{{ shortText(taken) }}</small></th></tr></thead>
        <tbody>
          <tr v-for="row in rows" :key="row.point + row.factor">
            <td>{{ plainText(row.point) }} {{ plainText(row.factor) }}</td>
            <td v-for="[round] in rounds" :key="round">
              <button v-for="one in row.values.filter(value => value.round === round)" :key="one.at" type="button" class="value" :class="{ over: one.over }"
                :disabled="!isEditable" @click="openStrike(one)">{{ plainText(`${one.value} ${one.unit}`) }}{{ one.over ? ' 超标' : '' }}</button>
              <span v-if="!row.values.some(value => value.round === round)" class="hint">未测</span>
            </td>
          </tr>
        </tbody>
      </table>
    </div>
  </template>
  <RequestForm v-model:open="isAdjustOpen" :path="`${at}/adjust`" title="调整点位" verb="保存" next="该点位已有的结果按新的标准重新评价。" :initial="{ ...place }"
    :extra-body="{ version, point: place?.name }" @done="emit('changed')" @stale="refreshVersion" />
  <RequestForm v-model:open="isStrikeOpen" :path="`${at}/strike`"
    :title="`撤销结果：${wrongValue?.point ?? ''} ${wrongValue?.factor ?? ''} ${wrongValue?.value ?? ''}`" verb="撤销"
    :extra-body="{ version, round: wrongValue?.round, point: wrongValue?.point, factor: wrongValue?.factor }" @done="emit('changed')" @stale="refreshVersion" />
</template>

<style scoped>
th, td { white-space: nowrap; }
th, small { color: var(--ink-2); font-weight: 400; } small { font-size: 12px; } table small { display: block; white-space: normal; }
.value { padding: 0; border: 0; background: none; color: inherit; font: inherit; } .value:enabled { cursor: pointer; }
.over { color: var(--overdue-text); font-weight: 600; }
</style>
