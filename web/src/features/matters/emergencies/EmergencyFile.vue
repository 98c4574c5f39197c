<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRoute } from 'vue-router'
import { get } from '@/api/client'
import type { EntityOf } from '@/api/served'
import { words } from '@/api/words'
import ConveneButton from '@/features/matters/command/ConveneButton.vue'
import type { FormValues, FieldOverrides } from '@/ui/formOptions'
import DeadlineTag from '@/ui/DeadlineTag.vue'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import RegionMap from '@/ui/RegionMap.vue'
import { useLoad } from '@/ui/useLoad'
import { isoText, plainText, shortText } from '@/ui/format'
import WatchPlan from './WatchPlan.vue'

type Event = EntityOf<`/api/emergencies/${string}`>

/** One emergency: the response steps and their deadlines, the sampling points and each round's results, and the people and supplies available nearby. */
const id = String(useRoute().params.id)
const nearbyLoad = useLoad(() => get(`/api/emergencies/${id}/near`))
const selectedPoint = ref('')
const mapPoints = (it: Event) => [
  ...it.longitude === null || it.latitude === null ? [] : [{ id: 'here', lon: it.longitude, lat: it.latitude, label: it.title, tone: 'bad' as const }],
  ...it.points.flatMap(one => (one.longitude === null || one.latitude === null ? [] : [{
    id: one.name, lon: one.longitude, lat: one.latitude, label: one.name, tone: it.values.some(value => value.point === one.name && value.over)
      ? 'near' as const : 'plain' as const,
  }])),
]
/** Builds a blank result line for each factor of the monitoring plan. */
const blankRound = (it: Event) => it.points.filter(point => !point.stopped || it.state !== 'responding')
  .flatMap(point => point.factors.split(/[\s、;；]+|[,，](?!\d)/).filter(Boolean).map(factor => `${point.name} ${factor} `)).join('\n')
function prefillAction(it: Event, act: string): FormValues {
  const last = it.points.at(-1)
  if (act === 'values') return { at: isoText(), lines: blankRound(it) }
  if (act === 'point' && last) return { factors: last.factors, standard: last.standard, everyHours: last.everyHours, who: last.who, lake: last.lake }
  if (act === 'drill') return { ...it.drillNotes }
  return act === 'step' ? { name: it.steps.find(step => !step.doneAt)?.name ?? '' } : {}
}
const nearby = computed(() => nearbyLoad.data.value)
const listSections = (it: Event) => [
  { key: 'steps', title: '响应步骤' },
  { key: 'plan', title: '应急监测', count: it.points.length ? undefined : 0 },
  ...it.drillNotes ? [{ key: 'drill', title: '演练记录' }] : [],
  ...it.lessons ? [{ key: 'lessons', title: '总结' }] : [],
  ...it.assessment ? [{ key: 'assessment', title: '损害评估' }] : [],
  { key: 'supplies', title: '已调用物资', count: it.supplies.length },
  { key: 'map', title: '监测点位图', count: mapPoints(it).length, folded: true },
  { key: 'nearby', title: '附近应急资源', folded: true },
]
</script>

<template>
  <WorkflowPage :path="`/api/emergencies/${id}`" topic="emergencies" :title="it => `${it.drill ? '【演练】' : ''}${it.title}`" :subtitle="it => it.place"
    :state="it => words.EmergencyState[it.state]" :sections="listSections"
    :initial="prefillAction" :overrides="(act): FieldOverrides => (act === 'point' ? { standard: { required: true } } : {})" :beside="['adjust', 'strike']"
    :facts="it => [
      ['级别', words.EmergencyLevel[it.level].word], ['发生时间', shortText(it.happenedAt)], ['接报时间', shortText(it.reportedAt)], ['接报人', it.reportedBy],
    ]">
    <template #texts="{ thing }">
      <p class="said written">{{ plainText(thing.matter) }}</p>
      <p v-if="thing.state === 'responding'" class="gap-above"><ConveneButton :about="{ emergencyId: id }" :topic="thing.title" size="small" /></p>
    </template>
    <template #section-steps="{ thing }">
      <ol><li v-for="step in thing.steps" :key="step.name">
        <b><i v-if="step.doneAt" aria-hidden="true">✓ </i>{{ step.name }}</b>
        <small v-if="step.doneAt">{{ shortText(step.doneAt) }} {{ step.by }}<br>{{ plainText(step.note ?? '') }}</small>
        <DeadlineTag v-else-if="thing.state === 'responding'" :due="step.dueAt" /><small v-else>未完成</small>
      </li></ol>
    </template>
    <template #section-plan="{ thing, reload }"><WatchPlan :event="thing" @changed="reload" /></template>
    <template #section-map="{ thing }">
      <RegionMap v-if="mapPoints(thing).length" v-model:selected="selectedPoint" class="map" :region="thing.division.slice(0, 6)" :points="mapPoints(thing)"
        label="事件和监测点位" />
      <p v-if="thing.points.some(point => point.longitude === null) || !mapPoints(thing).length" class="hint">图上仅标注已填写经纬度的点位。</p>
    </template>
    <template #section-supplies="{ thing }">
      <p v-if="!thing.supplies.length" class="hint">调用物资后，请点击“登记物资”。</p>
      <p v-for="one in thing.supplies" :key="one.from + one.name">
        {{ plainText(one.name) }} {{ one.amount }} {{ plainText(one.unit) }} <span class="hint">{{ plainText(one.from) }}，{{ shortText(one.at) }}</span>
      </p>
    </template>
    <template #section-drill="{ thing: { drillNotes } }">
      <template v-if="drillNotes">
        <p>{{ words.DrillWay[drillNotes.way].word }}，{{ drillNotes.people }} 人参加：{{ plainText(drillNotes.units) }}</p>
        <p>科目：{{ plainText(drillNotes.subjects) }}</p>
        <p>评估：{{ plainText(drillNotes.findings) }}</p>
      </template>
    </template>
    <template #section-lessons="{ thing }"><p class="said written">{{ plainText(thing.lessons ?? '') }}</p></template>
    <template #section-assessment="{ thing }"><p class="said written">{{ plainText(thing.assessment ?? '') }}</p></template>
    <template #section-nearby>
      <template v-if="nearby">
        <p v-if="nearby.supplies.length === 0" class="hint">未登记应急物资；在企业档案的“应急物资”中登记后在此显示。</p>
        <p v-for="one in nearby.supplies" :key="one.enterpriseId + one.name">
          {{ plainText(one.name) }} {{ one.amount }}　<RouterLink :to="`/sources/${one.enterpriseId}`">{{ plainText(one.enterpriseName) }}</RouterLink>
          <span class="hint"> {{ plainText(one.place) }}{{ one.kilometres === null ? '' : ` ${one.kilometres} 公里` }}</span>
        </p>
        <p class="hint">执法人员：{{ nearby.people.map(one => one.name).join('、') || '暂无可派的人员' }}</p>
        <p v-if="nearby.neighbours.length"
          class="hint">5 公里内的企业：{{ nearby.neighbours.slice(0, 10).map(one => `${plainText(one.name)}（${one.kilometres} 公里）`).join('、') }}</p>
      </template>
    </template>
  </WorkflowPage>
</template>

<style scoped>
.map { height: 320px; border: 1px solid var(--line); border-radius: var(--radius); overflow: hidden; }
ol { display: grid; grid-template-columns: repeat(auto-fit, minmax(130px, 1fr)); gap: var(--gap-3); margin: 0; padding: 0; list-style: none; }
li { display: flex; flex-direction: column; padding-left: var(--gap-3); border-left: 1px solid var(--line); overflow-wrap: anywhere; }
i { color: var(--accent); font-style: normal; } small { color: var(--ink-2); font-size: 12px; }
</style>
