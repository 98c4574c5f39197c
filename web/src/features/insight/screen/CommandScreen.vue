<script setup lang="ts">
import './screen.css'
import { useIntervalFn } from '@vueuse/core'
import { computed, provide, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { getUnattended } from '@/api/client'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import { regionsOf } from '@/ui/map/regions'
import { useLoad } from '@/ui/useLoad'
import { DAY, dateText, dayText, toMillis, weekdayOf } from '@/ui/format'
import CountBlock from './CountBlock.vue'
import CountyTable from './CountyTable.vue'
import ForecastBand from './ForecastBand.vue'
import FunnelBand from './FunnelBand.vue'
import MatterDrill from './MatterDrill.vue'
import OnlineBlock from './OnlineBlock.vue'
import PressingList from './PressingList.vue'
import QualityBlock from './QualityBlock.vue'
import { clockText, liesIn, sumIn, viewKey } from './screen'
import ScreenBlock from './ScreenBlock.vue'
import ScreenMap from './ScreenMap.vue'
import ScreenTools from './ScreenTools.vue'
import TallyLink from './TallyLink.vue'
import { isStale, useFeed } from './useFeed'
import { useFresh } from './useFresh'
import { useLook } from './useLook'
import { useWall } from './useWall'

/** 驾驶舱 shows whether anything needs a person's attention. Each block has its own query, so one failure leaves the other blocks working. */
const [route, router] = [useRoute(), useRouter()]
document.title = '驾驶舱 - 清鉴'
// A wall screen has no signed-in user. The only effect is that it cannot dispatch officers.
void useSession().find().catch(() => {})

const area = useFeed(() => getUnattended('/api/screen/area'), 60_000)
const pressing = useFeed(() => getUnattended('/api/screen/pressing'), 10_000)
const outlets = useFeed(() => getUnattended('/api/screen/outlets'), 60_000)
const supervision = useFeed(() => getUnattended('/api/screen/supervision'), 30_000)
const matters = useFeed(() => getUnattended('/api/screen/matters'), 30_000)
const cases = useFeed(() => getUnattended('/api/screen/cases'), 60_000)
const quality = useFeed(() => getUnattended('/api/screen/quality'), 60_000)
const forecasts = useFeed(() => getUnattended('/api/screen/forecast'), 60_000)
const outlook = useFeed(() => getUnattended('/api/public/forecast'), 60_000)
const refresh = () => [area, pressing, outlets, quality, forecasts, supervision, matters, cases].forEach(feed => void feed.refresh())

const borders = useLoad(() => regionsOf(area.data!.region), false)
watch(() => area.data, (scene, before) => {
  if (!scene) return
  if (scene.region !== before?.region || borders.problem.value || !borders.data.value?.some(one => one.rings.length)) void borders.reload()
})

const tick = ref(Date.now())
useIntervalFn(() => { tick.value = Date.now() }, 1_000)
const ahead = computed(() => (area.data ? toMillis(area.data.now) - area.at! : 0))
const now = computed(() => tick.value + ahead.value)

const parts = computed(() => area.data?.parts ?? [])
const isTouring = computed({ get: () => route.query.tour === '1', set: on => void router.replace({ query: on ? { tour: '1' } : {} }) })
const { look, hold, rest } = useLook(() => parts.value.map(one => one.code), () => isTouring.value)
const division = computed(() => look.county || (area.data?.region ?? ''))
provide(viewKey, { division, now, ahead })
const { wide, stage, stirred } = useWall()
// A county without a forecast of its own shows that of its city.
const forecast = computed(() => forecasts.data?.filter(one => liesIn(division.value, one.division)).pop())

const PAGE_SIZE = 4
// A new matter interrupts the tour, so that it is never hidden behind the slide of another county.
const freshIds = useFresh(() => pressing.data?.matters.map(one => one.id), () => { if (isTouring.value && !look.drilled) rest() })
const areaMatters = computed(() => (pressing.data?.matters ?? []).filter(one => liesIn(one.division, division.value))
  .map((one, at) => ({ ...one, number: at + 1, fresh: freshIds.value.has(one.id) })))
const total = computed(() => sumIn(pressing.data?.counts ?? {}, division.value))
const openMatter = computed(() => areaMatters.value.find(one => one.id === look.drilled))
const firstIndex = computed(() => (look.page * PAGE_SIZE < areaMatters.value.length ? look.page * PAGE_SIZE : 0))
const pageMatters = computed(() => areaMatters.value.slice(firstIndex.value, firstIndex.value + PAGE_SIZE))
const mapMatters = computed(() =>
  (openMatter.value && !pageMatters.value.includes(openMatter.value) ? [openMatter.value, ...pageMatters.value] : pageMatters.value))
const remaining = computed(() => total.value - firstIndex.value - pageMatters.value.length)

const showMatter = (id: string) => hold({ drilled: id })
function pickCounty(code: string) {
  if (code === look.county || !parts.value.some(one => one.code === code)) rest()
  else hold({ county: code, drilled: '', page: 0 })
}

const steps = computed(() => [
  { word: '报警', reached: supervision.data?.alarms, stuck: [[supervision.data?.unanswered, 'near']] },
  { word: '督办单', reached: supervision.data?.orders, stuck: [[supervision.data?.overdue, 'over'], [supervision.data?.awaited, 'quiet']] },
  { word: '新发起的\n检查任务', reached: matters.data?.tasks, stuck: [[matters.data?.late, 'over']] },
  { word: '本月发现\n并提请立案', reached: cases.data?.proposed, stuck: [[cases.data?.unapproved, 'near']] },
] as const)
const columns = computed(() => [
  { word: '废气高于限值', tally: outlets.data?.air.over, tone: 'over' }, { word: '废水高于限值', tally: outlets.data?.water.over, tone: 'over' },
  { word: '报警未处置', tally: supervision.data?.unanswered, tone: 'near' }, { word: '任务超期', tally: matters.data?.late, tone: 'over' },
  { word: '在办案件', tally: cases.data?.underway }, { word: '待答复投诉', tally: matters.data?.complaints },
])
const endsSoon = computed(() => area.data?.hungUntil && toMillis(area.data.hungUntil) - now.value < 3 * DAY)
</script>

<template>
  <main class="command-screen">
    <div class="stage" :class="{ wide }" :style="stage">
      <header class="head">
        <h1>{{ area.data?.title ?? '驾驶舱' }}</h1>
        <button v-if="look.county" type="button" class="plain way county" title="回到全部" @click="rest">
          {{ parts.find(one => one.code === look.county)?.name }}
        </button>
        <b v-for="(warning, at) in outlook.data?.warnings ?? []" :key="at" class="over">
          {{ warning.areaName }}重污染天气{{ words.ControlLevel[warning.level].word }}预警
        </b>
        <a v-if="pressing.problem?.status === 401" class="near" href="/sign-in?then=/screen" role="alert">尚未登录，或登录状态（含大屏常驻显示）已过期。点击此处登录</a>
        <span v-else-if="pressing.problem" class="near" role="alert">{{ pressing.problem.title }}，正在自动重试</span>
        <span v-else-if="endsSoon" class="near">大屏常驻显示 {{ dayText(area.data!.hungUntil!) }}到期，请登录后续期</span>
        <ScreenTools v-model="isTouring" class="tools" :class="{ resting: !stirred }" :hung-until="area.data?.hungUntil" :can-tour="parts.length > 0"
          @hung="refresh" />
        <span class="quiet">{{ dayText(now) }} 周{{ '一二三四五六日'[weekdayOf(dateText(now)) - 1] }}</span><b class="clock">{{ clockText(now) }}</b>
      </header>

      <div class="now">
        <QualityBlock medium="air" :feed="quality" :outlets="outlets" /><QualityBlock medium="water" :feed="quality" :outlets="outlets" />
        <OnlineBlock :feed="outlets" />
      </div>
      <ScreenBlock v-if="wide && parts.length" v-slot="{ data }" class="counties" title="各区县" :feed="outlets" :also="[supervision, matters, cases]">
        <CountyTable :parts="parts" :county="look.county" :outlets="data" :columns="columns" @county="pickCounty" />
      </ScreenBlock>

      <ScreenMap class="map" :class="{ stale: isStale(pressing, tick) || isStale(outlets, tick) }" :regions="borders.data.value ?? []" :county="look.county"
        :outlets="outlets.data" :matters="areaMatters" :shown="mapMatters" :drilled="openMatter" :crews="matters.data?.crews ?? []" :width="wide ? 1304 : 946"
        :height="(wide ? 950 : 690) - (forecast ? 70 : 0)" :quality="isStale(quality, tick) ? undefined : quality.data" @county="pickCounty"
        @drill="showMatter" />
      <ForecastBand v-if="forecast" class="forecast" :area="forecast" :stale="isStale(forecasts, tick)" />

      <ScreenBlock class="pressing" :title="total ? `待处理 ${total} 件` : '待处理事项'" :feed="pressing">
        <template v-if="openMatter">
          <MatterDrill :matter="openMatter" :curve="outlets.data?.curves.find(one => one.outletId === openMatter?.outletId)" :width="wide ? 1160 : 460"
            @tried="hold({}); refresh()" />
          <p class="ways">
            <button type="button" class="plain way" @click="hold({ drilled: '' })">返回 {{ total }} 件</button>
            <RouterLink v-if="openMatter.enterpriseId" class="way" :to="`/sources/${openMatter.enterpriseId}`" target="_blank">企业档案 ›</RouterLink>
          </p>
        </template>
        <template v-else-if="total">
          <PressingList :matters="pageMatters" :curves="wide ? outlets.data?.curves : undefined" @drill="showMatter" />
          <p v-if="total > PAGE_SIZE" class="ways">
            <button v-if="firstIndex + PAGE_SIZE < areaMatters.length" type="button" class="plain way"
              @click="hold({ page: firstIndex / PAGE_SIZE + 1 })">还有 {{ remaining }} 件</button>
            <RouterLink v-else-if="remaining" class="way" to="/duty" target="_blank">其余 {{ remaining }} 件见值守</RouterLink>
            <button v-if="firstIndex" type="button" class="plain way" @click="hold({ page: 0 })">回到前 {{ PAGE_SIZE }} 件</button>
          </p>
        </template>
        <p v-else class="calm there">暂无待处理事项</p>
      </ScreenBlock>

      <ScreenBlock class="funnel" title="本月办理情况" :feed="supervision" :also="[matters, cases]"><FunnelBand :steps="steps" /></ScreenBlock>
      <div class="running">
        <CountBlock title="在外执法" :feed="matters" :tally="matters.data?.out" :note="matters.data?.onSite" tone="there" />
        <CountBlock title="在办案件" :feed="cases" :tally="cases.data?.underway" :note="cases.data?.late" tone="over" />
        <CountBlock title="待答复投诉" :feed="matters" :tally="matters.data?.complaints" :note="matters.data?.unaccepted" tone="near" />
        <CountBlock v-if="wide" title="黄红牌" :feed="supervision" :tally="supervision.data?.cards" :note="supervision.data?.approved" tone="near" />
      </div>
      <ScreenBlock v-if="!wide" v-slot="{ data }" class="cards" title="黄红牌" :feed="supervision">
        <p class="notes">
          <TallyLink v-slot="{ value }" :tally="data.cards"><b>{{ value }}</b> 张未解除</TallyLink><TallyLink class="near" :tally="data.approved" says />
        </p>
      </ScreenBlock>
    </div>
  </main>
</template>

<style scoped>
.stage {
  position: absolute; top: 50%; left: 50%; display: grid; padding: 18px 48px 32px; gap: 0 40px;
  grid-template: 'head head head head' 76px 'now map map pressing' 600px 'cards map map pressing' 96px 'funnel funnel running running' 1fr
    / 330px 690px 216px 1fr;
}
.wide {
  grid-template: 'head head head' 76px 'now map pressing' 196px 'counties map pressing' 500px 'counties map funnel' 90px 'running map funnel' 1fr
    / 1180px 1304px 1fr;
}
.head { grid-area: head; display: flex; align-items: baseline; gap: 24px; min-width: 0; white-space: nowrap; }
h1, .county { font-size: 34px; font-weight: 700; }
.tools { flex: 1; justify-content: flex-end; min-width: 0; margin-right: 24px; }
.tools.resting:not(:focus-within) { opacity: 0; }
.clock { font-size: 54px; line-height: 60px; }
.now { grid-area: now; display: flex; flex-direction: column; }
.now > * { flex: 1; }
.now > * + *, .cards { padding-top: 14px; border-top: 1px solid var(--line); }
.cards { grid-area: cards; }
.cards b { font-size: 34px; line-height: 1.1; }
.cards .notes { align-items: baseline; }
.wide .now { flex-direction: row; gap: 48px; }
.wide .now > * { padding: 0; border: 0; }
.counties { grid-area: counties; padding-top: 14px; }
.map { grid-area: map; }
.forecast { grid-area: map; align-self: flex-end; }
.pressing { grid-area: pressing; }
.pressing :deep(h2) { font-size: 34px; }
.ways { display: flex; justify-content: space-between; padding-top: 10px; border-top: 1px solid var(--line); }
.calm { margin-top: 12px; padding-top: 28px; border-top: 1px solid var(--line); font-size: 34px; }
.funnel { grid-area: funnel; padding-top: 24px; }
.running { grid-area: running; display: flex; gap: 20px; padding-top: 24px; }
.running > * { flex: 1; }
.running :deep(header) { justify-content: flex-start; gap: 12px; }
.wide .running { gap: 48px; }
</style>
