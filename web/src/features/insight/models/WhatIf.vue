<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRouter } from 'vue-router'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import { useDivisions } from '@/frame/divisions'
import PageTitle from '@/frame/PageTitle.vue'
import { useSession } from '@/frame/session'
import RequestForm from '@/ui/RequestForm.vue'
import DayRange from '@/ui/DayRange.vue'
import LoadState from '@/ui/LoadState.vue'
import { daysOfPeriod } from '@/ui/periods'
import EmptyState from '@/ui/EmptyState.vue'
import StateTag from '@/ui/StateTag.vue'
import TableColumn from '@/ui/TableColumn.vue'
import { useAddress } from '@/ui/useAddress'
import { useFollowingLoad } from '@/ui/useLoad'
import { dayText, numberText, plainText } from '@/ui/format'
import CurvePlot from './CurvePlot.vue'
import OwnThresholds from './OwnThresholds.vue'
import { firstDay, pairsOf, pairsText, sum } from './tried'

/** 阈值试算: past hits under another threshold or other weights. The trial settings are stored in the URL. */
const [router, session, divisions] = [useRouter(), useSession(), useDivisions()]
const params = useAddress({ ...daysOfPeriod('twelveMonths'), clueFrom: '', weights: '', thresholds: '', along: '' })
const extent = computed(() => ({ ...divisions.scope, from: params.from, to: params.to }))
const asked = computed(() => ({ ...extent.value, clueFrom: Number(params.clueFrom) || undefined, weights: params.weights, along: params.along }))
const load = useFollowingLoad(() => get('/api/model-results/what-if', asked.value))

const weights = computed(() => pairsOf(params.weights))
const thresholds = computed({ get: () => pairsOf(params.thresholds), set: now => { params.thresholds = pairsText(now) } })
const models = computed(() => load.data.value?.models ?? [])
const tunedModel = computed(() => models.value.find(model => model.code === params.along))
const axis = computed(() => (tunedModel.value ? `“${tunedModel.value.name}”的权重` : '提示线索的综合得分'))
const currentValue = computed(() => tunedModel.value?.weight ?? load.data.value?.clueFrom ?? 0)
const triedValue = computed(() => (tunedModel.value ? weights.value[tunedModel.value.code] : asked.value.clueFrom) ?? currentValue.value)
const sliderValue = ref(0)
watch(triedValue, now => { sliderValue.value = now }, { immediate: true })

function setWeight(code: string, weight?: number) {
  params.weights = pairsText({ ...weights.value, [code]: weight })
}
function choose(at: number) {
  const override = at === currentValue.value ? undefined : at
  if (tunedModel.value) setWeight(tunedModel.value.code, override)
  else params.clueFrom = String(override ?? '')
}
const changes = computed(() => [
  ...(params.clueFrom ? [{ word: `综合得分 ${load.data.value?.clueFrom} → ${params.clueFrom}`, undo: () => { params.clueFrom = '' } }] : []),
  ...models.value.filter(model => model.code in weights.value)
    .map(model => ({ word: `${model.name} ${model.weight} → ${weights.value[model.code]}`, undo: () => setWeight(model.code) })),
  ...models.value.flatMap(model => model.thresholds.filter(one => one.key in thresholds.value).map(one => ({
    word: `${model.name}的${one.word} ${one.value} → ${thresholds.value[one.key]}`,
    undo: () => { params.thresholds = pairsText({ ...thresholds.value, [one.key]: undefined }) },
  }))),
])

const mapCurve = (value: (point: Schemas['WhatIfPoint']) => number) => load.data.value?.curve.map(value) ?? []
const plots = computed(() => [
  { label: '线索数', lines: [
    { name: '含新增', colour: 'var(--series-2)', values: mapCurve(point => sum(point.kept) + point.added), dashed: true },
    { name: '保留的实际线索', colour: 'var(--series-1)', values: mapCurve(point => sum(point.kept)) },
  ] },
  { label: '已到现场的线索', lines: [
    { name: '保留的查无', colour: 'var(--paused)', values: mapCurve(point => point.kept.unfounded), dashed: true },
    { name: '保留的查实', colour: 'var(--overdue)', values: mapCurve(point => point.kept.found) },
  ] },
])
const outcome = computed(() => {
  const point = load.data.value?.chosen
  return point
    ? `保留线索 ${sum(point.kept)} 条，其中查实 ${point.kept.found} 条；`
    + `不再提示 ${sum(point.lost)} 条，其中查实 ${point.lost.found} 条、查无 ${point.lost.unfounded} 条；新增 ${point.added} 条。`
    : ''
})
const modelOutcomes = ref<Record<string, string>>({})
const grounds = computed(() => [
  params.clueFrom || params.weights ? outcome.value : '',
  ...models.value.filter(model => modelOutcomes.value[model.code] && model.thresholds.some(one => one.key in thresholds.value))
    .map(model => `${model.name}：${modelOutcomes.value[model.code]}`),
].join(''))
const isDraftOpen = ref(false)
</script>

<template>
  <div class="in-column">
    <header>
      <PageTitle />
      <DayRange v-model:from="params.from" v-model:to="params.to" />
      <el-button v-if="session.may('reviewData')" type="primary" :disabled="!changes.length" @click="isDraftOpen = true">起草调整</el-button>
    </header>
    <LoadState :load="load">
      <template #way><el-button @click="router.replace({ query: {} })">回到现行设置</el-button></template>
      <template #default="{ data }">
        <section class="card">
          <div class="settings">
            <el-select v-model="params.along" filterable :empty-values="[null]" aria-label="调整事项" class="along">
              <el-option value="" label="提示线索的综合得分" />
              <el-option v-for="model in models" :key="model.code" :value="model.code" :label="`模型：${model.name}`" />
            </el-select>
            <span v-if="tunedModel">权重</span>
            <el-slider v-model="sliderValue" :min="tunedModel ? 0 : 0.05" :max="1" :step="0.05" :aria-label="axis" class="slider"
              @change="choose(sliderValue)" />
            <b class="tried">{{ sliderValue }}</b>
            <el-tag v-for="change in changes" :key="change.word" closable @close="change.undo">{{ change.word }}</el-tag>
            <span v-if="!changes.length" class="hint">当前为现行设置。可拖动滑块或点击曲线试算{{ tunedModel ? '' : '；选择模型后，可试算其权重和阈值' }}。</span>
          </div>
          <p class="outcome" role="status">{{ outcome }}</p>
          <div class="plots">
            <CurvePlot v-for="plot in plots" :key="plot.label" v-bind="plot" :axis="axis" :steps="mapCurve(point => point.at)" :present="currentValue"
              :chosen="triedValue"
              @choose="choose" />
          </div>
          <p class="hint">
            新增的线索尚未核查，是否属实未知，因此放宽设置不会使“查实”的曲线升高。曲线仅对已有的命中重新计分，不含模型阈值的变化；人工转入及用电监控的线索不受影响。
            调整由监控或监管人员起草，法制人员在<RouterLink to="/rule-drafts">规则草案</RouterLink>中施行。
          </p>
        </section>
        <OwnThresholds v-if="tunedModel?.thresholds.length" :key="tunedModel.code" v-model="thresholds" :model="tunedModel" :extent="extent"
          @said="modelOutcomes[params.along ?? ''] = $event" />
        <section class="card">
          <h2 class="gap-below">该设置下的线索</h2>
          <EmptyState v-if="!data.rows.length" kind="empty" title="该时段无可提示的线索" detail="请调低综合得分，或选择更长的时段。" />
          <el-table v-else :data="data.rows" size="small" max-height="520">
            <TableColumn v-slot="{ row }" :of="data.rows" label="企业和排放口" min-width="320">
              <RouterLink :to="row.path">{{ plainText(row.enterprise) }}</RouterLink> {{ plainText(row.outlet) }}
            </TableColumn>
            <TableColumn v-slot="{ row }" :of="data.rows" label="变化" width="96"><StateTag v-bind="words.ClueFate[row.fate]" /></TableColumn>
            <TableColumn v-slot="{ row }" :of="data.rows" label="实际的结论" width="120">
              <StateTag v-if="row.verdict" v-bind="words.ModelVerdict[row.verdict]" /><span v-else class="hint">未知</span>
            </TableColumn>
            <TableColumn v-slot="{ row }" :of="data.rows" label="得分" width="72" align="right">{{ numberText(row.score) }}</TableColumn>
            <TableColumn v-slot="{ row }" :of="data.rows" label="日期" width="124">{{ dayText(row.at) }}</TableColumn>
            <TableColumn v-slot="{ row }" :of="data.rows" label="命中的模型" min-width="280" show-overflow-tooltip>{{ row.models || '已搁置' }}</TableColumn>
          </el-table>
          <p v-if="data.rows.length < sum(data.chosen.kept) + sum(data.chosen.lost) + data.chosen.added" class="hint">
            仅列出前 {{ data.rows.length }} 条，有变化的线索在前；缩短时段或选择地区可查看其余线索。
          </p>
        </section>
        <RequestForm v-model:open="isDraftOpen" path="/api/model-tuning" title="起草调整" verb="起草" next="成为规则草案，对所有地区生效；法制人员试算、核对后施行。"
          :initial="{ inForceFrom: firstDay(data.ruleFrom), reason: `按 ${data.extent.from} 至 ${data.extent.to} 的数据试算：${grounds}` }"
          :extra-body="{ clueFrom: asked.clueFrom, weights, thresholds }"
          @done="answer => router.push(`/rule-drafts/${(answer as Schemas['ProposeDraftProposed']).id}`)" />
      </template>
    </LoadState>
  </div>
</template>

<style scoped>
header, .settings { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-2) var(--gap-3); } h1 { flex: 1; white-space: nowrap; }
.along { width: 230px; } .slider { width: 240px; margin: 0 var(--gap-2); } .tried { width: 2.5em; }
.outcome { margin: var(--gap-3) 0; font-size: 16px; font-weight: 600; }
.plots { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(420px, 100%), 1fr)); gap: var(--gap-6); margin-bottom: var(--gap-2); }
</style>
