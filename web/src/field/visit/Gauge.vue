<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { undetected } from '@/ui/answers'
import { isoText, minuteText, numberText } from '@/ui/format'
import { now } from '../link/clock'
import { online } from '../link/link'
import { boundText, figures, gauged, heldText, noiseOf, noiseVerdictOf, shownUnit, unfit, type Noise } from '../notebook/gauge'
import type { Notebook } from '../notebook/notebook'
import type { Measurement } from '../notebook/notes'
import { monitorText } from '../notebook/sentences'
import { readCode } from '../scan/codes'
import Scanner from '../scan/Scanner.vue'
import Entry from '../ui/Entry.vue'
import Icon from '../ui/Icon.vue'
import { Hindrance } from '../ui/feedback'
import NoiseFields from './NoiseFields.vue'

/** Shows whether a reading exceeds the limit, and whether the monitor agrees. The limit is on the phone; the monitor's value is fetched, never guessed. */
const props = defineProps<{ book: Notebook, measurement: Measurement, change: (change: (was: Measurement) => Partial<Measurement>) => Promise<unknown> }>()
const state = computed(() => gauged(props.book.setting.job, props.measurement))
const saveGauging = (change: Partial<Schemas['Gauging']>) => props.change(was =>
  ({ gauging: { ...was.gauging!, ...change }, method: change.instrument ?? was.method }))
const noise = computed(() => noiseOf(props.measurement))
const noiseVerdict = computed(() => noiseVerdictOf(props.measurement))
const saveNoise = (change: Partial<Noise>) => props.change(was => ({ gauging: { ...was.gauging!, noise: { ...noiseOf(was)!, ...change } } }))
const scanning = ref(false)

// A numeric keypad has neither L nor <, so a toggle adds the sign for a value below the detection limit.
const belowDetection = computed(() => undetected(props.measurement.value))
const mayBeUndetected = computed(() => !!belowDetection.value || ((!props.measurement.value || (state.value.measured ?? 0) > 0) && !state.value.bound?.lower))
const switchUndetected = () => props.change(({ value }) => ({ value: undetected(value) ? undetected(value)?.limit ?? '' : value ? `${value}L` : '未检出' }))

async function onScanned(text: string) {
  const code = readCode(text)
  if (code.kind !== 'instrument') throw new Hindrance('该标签不是仪器标签。')
  scanning.value = false
  await saveGauging({ instrument: `${code.name} ${code.number}`, calibratedUntil: code.calibratedUntil })
  // Without a network, the officer types the calibration's expiry date.
  const equipment = code.archive && online.value ? await get(`/api/public/equipment/${code.archive}`).catch(() => undefined) : undefined
  if (equipment) await saveGauging({ instrument: `${equipment.kindName} ${equipment.number}`, calibratedUntil: equipment.calibratedUntil })
}

/** The monitor's reading: null if it has none for that time; undefined until it has been fetched. */
const monitor = shallowRef<Schemas['SiteDataMoment'] | null>()
watch([online, () => props.measurement.at, () => state.value.outlet?.id, () => state.value.measured !== undefined], async (_now, _was, onStale) => {
  const { outlet, factor, measured } = state.value
  let stale = false
  onStale(() => { stale = true })
  const reading = online.value && outlet && factor && measured !== undefined
    ? await get(`/api/field/outlets/${outlet.id}/minute`, { factor: factor.code, at: props.measurement.at }).then(answer => answer.monitor, () => undefined)
    : undefined
  if (!stale) monitor.value = reading
}, { immediate: true })

// The monitor's reading also goes into the record, unless the record's text has already been read.
watch(monitor, reading => reading && !props.book.visit.sheet ? saveGauging({ monitor: monitorText(reading, props.measurement.unit) }) : undefined)
const noteRemeasured = () => props.change(() => ({ at: isoText(now()) }))

const monitored = computed(() => state.value.reference === undefined ? monitor.value?.value : monitor.value?.converted ?? undefined)
const verdict = computed(() => {
  const { held, bound, over } = state.value
  if (!over) return '未超出限值'
  if (monitored.value !== undefined && monitored.value <= bound!.upper && monitored.value >= (bound!.lower ?? -Infinity)) return '现场测量值高于限值，自动监测值未高于限值'
  return bound!.lower === null && bound!.upper > 0 ? `超过限值 ${numberText((held! / bound!.upper - 1) * 100, 1)} %` : '超出限值范围'
})
const x = (value: number) =>
  12 + 316 * Math.max(0, value) / (Math.max(state.value.bound!.upper * 1.5, (state.value.held ?? 0) * 1.15, (monitored.value ?? 0) * 1.15) || 1)
const clampX = (at: number) => Math.min(266, Math.max(74, at))
</script>

<template>
  <div class="pair figures">
    <Entry :label="`${measurement.item}${state.reference === undefined ? '' : '实测'} ${shownUnit(measurement.unit)}`" :value="measurement.value" mode="decimal"
      :save="typed => change(() => ({ value: figures(typed) }))" />
    <Entry v-if="state.reference !== undefined" label="氧含量，%" :value="measurement.gauging?.oxygen" mode="decimal" :save="oxygen => saveGauging({ oxygen })" />
  </div>
  <NoiseFields v-if="noise" :noise="noise" :change="saveNoise" />
  <div v-else-if="mayBeUndetected" class="chips">
    <button type="button" class="chip" :aria-pressed="!!belowDetection"
      @click="switchUndetected">{{ belowDetection?.limit ?? state.measured ? '未检出，所填为检出限' : '未检出' }}</button>
  </div>
  <template v-if="measurement.value">
    <p v-if="belowDetection" class="hint">{{ belowDetection.limit ? '笔录记为“未检出”和检出限，不与限值比较。' : '笔录记为“未检出”，不与限值比较。如已知检出限，请先填写检出限，再点击“未检出”。' }}</p>
    <p v-else-if="state.measured === undefined" class="note">请只填数值。低于检出限时，填 0.05L、&lt;0.05、ND 或未检出。</p>
    <p v-else-if="noiseVerdict?.outcome === 'open'" class="note" role="status">{{ noiseVerdict.result }}。</p>
    <div v-else-if="noiseVerdict" class="verdict" :class="{ over: noiseVerdict.outcome === 'passed' }" role="status">
      <h3 :class="noiseVerdict.outcome === 'passed' ? 'bad' : 'good'">{{ noiseVerdict.result }}</h3>
    </div>
    <p v-else-if="!state.bound" class="hint">手机中无该排放口此项目的限值，未比对。</p>
    <p v-else-if="state.held === undefined" class="note">
      {{ state.oxygen === undefined ? '填写氧含量后，方可折算后与限值比较。' : state.measured < 0 ? '浓度为负数，请核对仪器的零点。' : '氧含量接近空气或为负数，无法折算。请核对探头位置。' }}
    </p>
    <div v-else class="verdict" :class="{ over: state.over }" role="status">
      <h3 :class="state.over ? 'bad' : 'good'">{{ verdict }}</h3>
      <svg viewBox="0 0 340 112" aria-hidden="true">
        <path class="within" :d="`M${x(state.bound.lower ?? 0)} 52H${x(state.bound.upper)}`" /><path class="beyond" :d="`M${x(state.bound.upper)} 52H328`" />
        <path class="limit" :d="`M${x(state.bound.upper)} 36v34`" />
        <template v-if="state.bound.lower !== null">
          <path class="beyond" :d="`M12 52H${x(state.bound.lower)}`" /><path class="limit" :d="`M${x(state.bound.lower)} 36v34`" />
        </template>
        <text class="red" :x="clampX(x(state.bound.upper))" y="86">限值 {{ boundText(state.bound) }}</text>
        <template v-if="monitored !== undefined">
          <circle class="told" :cx="x(monitored)" cy="52" r="9" /><text :x="clampX(x(monitored))" y="108">自动监测 {{ numberText(monitored, 2) }}</text>
        </template>
        <circle class="own" :cx="x(state.held)" cy="52" r="9" /><text class="figure" :x="clampX(x(state.held))"
          y="28">您测的 {{ heldText(state.held, state.bound) }}</text>
      </svg>
      <p class="hint">{{ state.reference === undefined ? '' : `按氧含量 ${state.reference} % 折算；` }}{{ state.bound.period }}限值，{{ state.bound.source }}</p>
      <p v-if="monitor">
        自动监测 {{ minuteText(monitor.at).slice(11) }} 实测 {{ numberText(monitor.value, 2) }}{{ monitor.flag === 'N' ? '' : `（标记 ${monitor.flag}）` }}，两个实测值相差
        <b>{{ numberText(Math.abs(monitor.value - state.measured), 2) }}</b>
      </p>
      <p v-else>{{ monitor === null ? '前后十分钟自动监测无数据。' : '当前无信号，联网后自动比对。请拍摄站房屏幕。' }}</p>
    </div>
    <p class="line hint">{{ minuteText(measurement.at).slice(11) }} 测得<button type="button" class="plain" @click="noteRemeasured">本次为重测结果</button></p>
    <Scanner v-if="scanning" @read="onScanned" />
    <div class="line instrument">
      <Entry label="仪器和编号" :value="measurement.gauging?.instrument" :save="instrument => saveGauging({ instrument })" />
      <button type="button" class="plain" aria-label="扫仪器的标签" @click="scanning = !scanning"><Icon name="scan" :size="28" /></button>
    </div>
    <Entry label="检定有效到" type="date" :value="measurement.gauging?.calibratedUntil"
      :save="day => saveGauging({ calibratedUntil: /^\d{4}-\d\d-\d\d$/.test(day) ? day : null })" />
    <p v-if="unfit(measurement)" class="note">{{ unfit(measurement) }}，笔录中将予以注明。</p>
  </template>
</template>

<style scoped>
.figures :deep(input) { min-height: 68px; font-size: 32px; font-weight: 700; }
.figures > :first-child { flex-grow: 2; }
.instrument { align-items: end; }
.instrument > :first-child { flex: 1; }
.verdict { display: grid; gap: 6px; margin: 0 -16px; padding: 14px 16px; border-top: 3px solid var(--good); background: var(--accent-soft); }
.over { border-color: var(--bad); background: var(--bad-soft); }
text { fill: var(--ink); font-size: 16px; text-anchor: middle; }
.red { fill: var(--bad); }
.figure { font-size: 20px; font-weight: 700; }
.within { stroke: #8fb7ae; stroke-width: 10; }
.beyond { stroke: #e5a49d; stroke-width: 10; }
.limit { stroke: var(--bad); stroke-width: 2; stroke-dasharray: 4 3; }
.told { fill: var(--surface); stroke: var(--accent); stroke-width: 3; }
.own { fill: var(--accent); stroke: var(--surface); stroke-width: 2; }
.over .own { fill: var(--bad); }
</style>
