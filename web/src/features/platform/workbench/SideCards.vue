<script setup lang="ts">
import { computed, defineAsyncComponent, onDeactivated, ref } from 'vue'
import { download, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { useMenuChoices } from '@/frame/menuChoices'
import { useSession } from '@/frame/session'
import { useBusy } from '@/ui/feedback'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { useNow } from '@/ui/useNow'
import { monthDays, today } from '@/ui/format'
import { expiryLines, paperLines, reminderLines, rosterLines, routeLines, waitingLines } from './cards'
import SideCard from './SideCard.vue'

/** The cards beside the to-dos of the bureau's own staff. */
const props = defineProps<{ trips?: Schemas['ReadOwnVisitsTrips'], uncounted?: Schemas['ListUncountedAnswer'] }>()
const RouteMap = defineAsyncComponent(() => import('./RouteMap.vue'))
const CrossPanel = defineAsyncComponent(() => import('@/features/matters/cross-checks/CrossPanel.vue'))
const MorningPanel = defineAsyncComponent(() => import('@/features/monitoring/morning/MorningPanel.vue'))
const NearLimits = defineAsyncComponent(() => import('@/features/platform/overview/NearLimits.vue'))
const [session, choices, now, showsRoute] = [useSession(), useMenuChoices(), useNow(), ref(false)]
const [serves, dispatches] = [session.may('serveDocuments'), session.may('dispatchTasks')]
const hasMonitoring = computed(() => !choices.off.includes('monitoring'))

const papers = useLoad(() => get('/api/field/papers'), serves)
const week = useLoad(() => get('/api/tasks/week'), dispatches)
if (serves) useLive('inbox', () => void papers.reload(), 15_000)
if (dispatches) useLive('tasks', () => void week.reload(), 5_000)
const dueTrips = computed(() => props.trips?.items.filter(trip => trip.on <= today()) ?? [])
onDeactivated(() => { showsRoute.value = false })
const { busy: isPrinting, run } = useBusy()
const print = () => run(() => download('/api/papers-to-serve/pdf'), '已下载，请单面打印。未盖电子印章的文书须另行盖章')
const outing = computed(() => [
  ...routeLines(dueTrips.value, () => { showsRoute.value = true }),
  ...paperLines(papers.data.value?.papers, { word: isPrinting.value ? '正在合并…' : '一并打印', disabled: isPrinting.value, run: print }),
  ...rosterLines(week.data.value, today()),
])

// Each figure is the count of a dataset, so that it has the same definition as in the statistics.
const datasets = { inspections: '完成检查', complaints: '接到举报', cases: '批准立案', penalties: '处罚' }
const month = useLoad(() => Promise.all(Object.entries(datasets).map(async ([key, word]) => {
  const { measures, total } = await get(`/api/datasets/${key}/table`, { measures: 'count', from: monthDays(today())[0], to: today() })
  return { ...measures[0]!, ...total[0]!, word }
})), session.may('readReports'))
</script>

<template>
  <SideCard title="同事提醒" :lines="reminderLines(uncounted?.reminders)" />
  <SideCard title="外出准备" :lines="outing" />
  <MorningPanel v-if="hasMonitoring && session.may('reviewData')" />
  <CrossPanel v-else-if="!hasMonitoring && dispatches" />
  <NearLimits v-if="hasMonitoring && session.may('reviewData') && !session.may('triageClues')" class="near-limits" />
  <SideCard title="等待他人" :hint="`${uncounted?.allWaiting} 件，不计入待办`" :lines="waitingLines(uncounted, session.name, now)" to="/?box=waiting" />
  <SideCard v-if="month.data.value?.some(one => one.value)" title="本局本月" hint="截至今天">
    <div class="figures">
      <RouterLink v-for="one in month.data.value" :key="one.word" :to="one.path" :title="one.definition">
        <span><b>{{ one.value ?? 0 }}</b> {{ one.unit }}</span>{{ one.word }}
      </RouterLink>
    </div>
  </SideCard>
  <SideCard title="到期提醒" :lines="expiryLines(trips, uncounted?.coming, today(90))" />
  <el-dialog v-model="showsRoute" title="今天的路线" width="min(760px, 94vw)" append-to-body destroy-on-close><RouteMap :trips="dueTrips" /></el-dialog>
</template>

<style scoped>
.near-limits { height: 260px; }
.figures { display: flex; padding: 10px 14px; border-top: 1px solid var(--line); }
a { display: grid; flex: 1; color: var(--ink-2); white-space: nowrap; } a:hover { text-decoration: none; }
b { color: var(--accent); font-size: 24px; line-height: 1.3; }
</style>
