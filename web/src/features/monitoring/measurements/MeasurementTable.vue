<script setup lang="ts">
import { computed, shallowRef, watch } from 'vue'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import { dateText, plainText, shortText, unitText } from '@/ui/format'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import ChooseLimit from './ChooseLimit.vue'

type Measurement = Schemas['RecordedMeasurement']

/** The measurements of an origin, of an inspection record or with some ids, each with its limit, verdict and history. It shows nothing if there are none. */
const props = defineProps<{ origin?: Schemas['MeasurementOrigin'], inspectionId?: string, ids?: readonly string[] }>()
const session = useSession()
const query = computed(() => ({ originId: props.origin?.id, inspectionId: props.inspectionId, ids: props.ids?.join(',') }))
const load = useLoad(() => get('/api/measurements', query.value))
watch(() => JSON.stringify(query.value), () => void load.reload())
useLive('manual-results', () => void load.reload())
const choosing = shallowRef<Measurement>()

// Whoever may choose can make a choice again that was saved with the measurement. One that was saved to an outlet needs a superior.
const mayReplace = session.may('dispatchTasks') || session.may('editSources')
const mayChoose = (row: Measurement) => session.may('checkOrders') && (row.verdict.outcome === 'noLimit' || !row.outletId || mayReplace)

const describePlace = (row: Measurement) =>
  [row.point, row.sample, row.hourKnown ? shortText(row.sampledAt) : dateText(row.sampledAt), words.SamplingMode[row.mode].word, row.method]
    .filter(Boolean).join(' · ')

function describeNoise({ background, calibratedBefore, calibratedAfter, windSpeed, precipitation }: Schemas['NoiseConditions']) {
  const figures = [['背景值', background], ['测前校准', calibratedBefore], ['测后校准', calibratedAfter], ['风速（m/s）', windSpeed]] as const
  return [...figures.map(([label, figure]) => `${label} ${figure ?? '未记录'}`), precipitation ? '有雨雪或者雷电' : '无雨雪雷电'].join('，')
}
</script>

<template>
  <LoadState :load="load" :rows="2">
    <template #default="{ data }">
      <ul v-if="data.length" class="measurements unmarked" aria-label="监测结果和判定">
        <li v-for="row in data" :key="row.id">
          <p class="head in-row">
            <b>{{ plainText(row.factorName) }} {{ row.valueText }} {{ row.valueText === '未检出' ? '' : unitText(row.unit) }}</b>
            <StateTag v-bind="words.MeasurementOutcome[row.verdict.outcome]" />
            <span v-if="row.verdict.multiple">超标 {{ row.verdict.multiple }} 倍</span>
            <StateTag v-if="row.verdict.proof" v-bind="words.SamplingProof[row.verdict.proof]" />
            <el-button v-if="mayChoose(row)" class="no-print" size="small" :type="row.verdict.limit ? 'default' : 'primary'" @click="choosing = row">
              {{ row.verdict.limit ? '改选执行标准' : '选择执行标准' }}
            </el-button>
          </p>
          <p v-if="row.verdict.limit">
            限值 {{ row.verdict.limit.text }} {{ unitText(row.verdict.limit.unit) }}：{{ plainText(row.verdict.limit.source) }}
            <template v-if="row.verdict.limit.remark">（{{ row.verdict.limit.remark }}）</template>
          </p>
          <p>{{ plainText(row.verdict.explanation) }}</p>
          <p v-if="row.verdict.reportDiffers" class="differs">{{ row.verdict.reportDiffers }}</p>
          <p v-if="row.verdict.proofNote" :class="row.verdict.proof === 'sufficient' ? 'hint' : 'differs'">{{ row.verdict.proofNote }}</p>
          <p class="hint">{{ plainText(describePlace(row)) }}<template v-if="row.noise"> · {{ describeNoise(row.noise) }}</template></p>
          <details v-if="row.earlier.length" class="hint">
            <summary>以前的 {{ row.earlier.length }} 次记录</summary>
            <p v-for="(earlier, at) in row.earlier" :key="at">
              {{ plainText(earlier.sentence) }}（{{ shortText(earlier.until) }} {{ plainText(earlier.by) }}{{ words.MeasurementChangeKind[earlier.why].word }}）
            </p>
          </details>
        </li>
      </ul>
      <ChooseLimit v-if="choosing" :measurement="choosing" @close="choosing = undefined" @done="load.reload()" />
    </template>
  </LoadState>
</template>

<style scoped>
.measurements li { display: flex; flex-direction: column; gap: 2px; padding: var(--gap-2) 0; overflow-wrap: anywhere; }
.measurements li + li { border-top: 1px solid var(--line); }
.differs { color: var(--near-text); }
</style>
