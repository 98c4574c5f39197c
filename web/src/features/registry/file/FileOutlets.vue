<script setup lang="ts">
import { computed, watch } from 'vue'
import { get } from '@/api/client'
import type { Answer } from '@/api/served'
import SparkLine from '@/ui/chart/SparkLine.vue'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { DAY, isoText, plainText, shortNumber, shortText, toMillis, unitText } from '@/ui/format'
import type { Outlet } from '../sources/source'

/** The outlets with the last 24 hours of their limited factors. The worst outlet has curves; the others have one line each. */
const props = defineProps<{ outlets: readonly Outlet[], day?: string }>()

type Factor = Answer<'/api/readings/series'>['factors'][number]
interface FactorStatus { series: Factor, last: number | null, limit: number | null, lower: number | null, share: number }
interface OutletStatus { outlet: Outlet, factors: FactorStatus[], at?: string, worst: number }

const maxShown = 12
const limitedOutlets = computed(() => props.outlets.filter(outlet => !outlet.closed && outlet.inForce.some(limit => limit.binding)))
const shownOutlets = computed(() => limitedOutlets.value.slice(0, maxShown))
const load = useLoad(async () => {
  const until = props.day ? toMillis(`${props.day}T24:00:00+08:00`) : Date.now()
  return (await Promise.all(shownOutlets.value.map(outlet => loadOutlet(outlet, until)))).sort((one, other) => other.worst - one.worst)
})
watch(() => [props.day, props.outlets], () => void load.reload())
useLive('readings', () => { if (!props.day) void load.reload() }, 60_000)

async function loadOutlet(outlet: Outlet, until: number): Promise<OutletStatus> {
  const codes = [...new Set(outlet.inForce.filter(limit => limit.binding).map(limit => limit.code))].join(',')
  const series = await get('/api/readings/series', { outlet: outlet.id, kind: 'hour', codes, from: isoText(until - DAY), to: isoText(until) })
  const factors = series.factors.filter(factor => factor.limits.length).map(factor => {
    const limit = factor.limits.find(one => one.binding) ?? factor.limits[0]!
    const last = [...factor.points].reverse().find(point => point.valid && point.value !== null)?.value ?? null
    const [upper, lower] = [limit.upper === null ? null : Number(limit.upper), limit.lower === null ? null : Number(limit.lower)]
    return { series: factor, last: last === null ? null : Number(last), limit: upper, lower, share: last === null || !upper ? -1 : Number(last) / upper }
  })
  return {
    outlet, factors: factors.sort((one, other) => other.share - one.share), worst: Math.max(-1, ...factors.map(factor => factor.share)),
    at: series.factors.flatMap(factor => factor.points.filter(point => point.value !== null).map(point => point.at)).sort().pop(),
  }
}
const stateOf = (one: OutletStatus) => (one.worst < 0 ? { word: '没有数据', tone: 'paused' as const }
  : one.worst > 1 ? { word: '高于限值', tone: 'bad' as const }
  : one.worst >= 0.8 ? { word: '接近', tone: 'near' as const }
  : { word: '正常', tone: 'good' as const })
const limitText = (factor: FactorStatus) => (factor.lower === null ? `/${factor.limit}` : `/${factor.lower}-${factor.limit}`)
const at = computed(() => load.data.value?.map(one => one.at).filter(Boolean).sort().pop())
</script>

<template>
  <section class="card outlets" aria-label="排放口">
    <header>
      <h2>排放口 <small v-if="at">{{ shortText(at) }} 小时值和前 24 小时</small></h2>
      <RouterLink v-if="shownOutlets.length" :to="`/readings?outlets=${shownOutlets.map(outlet => outlet.id).slice(0, 6).join(',')}`">在图表中打开 ›</RouterLink>
    </header>
    <p v-if="!shownOutlets.length" class="hint empty">暂无受限值约束的排放口。登记排放口和限值后，在此显示最近 24 小时。</p>
    <LoadState v-else :load="load" :rows="4">
      <template #default="{ data }">
        <div v-for="one in data.slice(0, 1)" :key="one.outlet.id" class="first">
          <div class="name"><b>{{ plainText(one.outlet.name) }}</b><span class="code">{{ one.outlet.code }}</span><StateTag v-bind="stateOf(one)" /></div>
          <RouterLink v-for="factor in one.factors.slice(0, 3)" :key="factor.series.code" class="factor"
            :to="`/readings?outlets=${one.outlet.id}&factors=${factor.series.code}`">
            <span>{{ factor.series.name }}
              <b :class="{ over: factor.share > 1 }">{{ factor.last === null ? '无数据' : shortNumber(factor.last) }}</b><small>{{ limitText(factor) }}
                {{ unitText(factor.series.unit) }}</small>
            </span>
            <SparkLine :values="factor.series.points.map(point => (point.valid ? Number(point.value) : null))" :limit="factor.limit" :lower="factor.lower"
              :width="200" :height="86" />
          </RouterLink>
        </div>
        <ul v-if="data.length > 1">
          <li v-for="one in data.slice(1)" :key="one.outlet.id">
            <b class="one-line">{{ plainText(one.outlet.name) }}</b> <span class="code">{{ one.outlet.code }}</span> <StateTag v-bind="stateOf(one)" />
            <span v-if="one.factors[0]" class="value">{{ one.factors[0].series.name }}
              <b>{{ one.factors[0].last === null ? '无数据' : shortNumber(one.factors[0].last) }}</b><small>{{ limitText(one.factors[0]) }}</small></span>
          </li>
        </ul>
        <p v-if="limitedOutlets.length > maxShown" class="hint empty">此处显示 {{ maxShown }} 个排放口，另有 {{ limitedOutlets.length - maxShown }} 个见“实时数据”。</p>
      </template>
    </LoadState>
  </section>
</template>

<style scoped>
.outlets { padding: 0; }
header { display: flex; justify-content: space-between; align-items: baseline; padding: var(--gap-3) var(--gap-4); border-bottom: 1px solid var(--line); }
h2 small { margin-left: var(--gap-2); color: var(--ink-2); font-size: 13px; font-weight: 400; }
.empty { padding: var(--gap-4); }
.first { display: grid; grid-template-columns: 120px repeat(3, minmax(0, 1fr)); gap: var(--gap-3) var(--gap-4); padding: var(--gap-3) var(--gap-4); }
.name { display: flex; flex-direction: column; align-items: flex-start; gap: 4px; }
.factor { min-width: 0; color: inherit; text-decoration: none; }
.factor > span { white-space: nowrap; }
.factor b { margin-left: 4px; font-size: 22px; line-height: 1.3; }
.factor :deep(svg) { width: 100%; }
small { color: var(--ink-2); }
.over { color: var(--overdue); }
ul { display: grid; grid-template-columns: 1fr 1fr; margin: 0; padding: 0; border-top: 1px solid var(--line); list-style: none; }
li { display: flex; align-items: center; gap: var(--gap-2); padding: var(--gap-2) var(--gap-4); border-bottom: 1px solid var(--line); min-width: 0; }
.value { margin-left: auto; white-space: nowrap; }
@media (max-width: 1100px) { .first { grid-template-columns: 1fr 1fr; } ul { grid-template-columns: minmax(0, 1fr); } }
@media (max-width: 600px) { .first { grid-template-columns: minmax(0, 1fr); } }
</style>
