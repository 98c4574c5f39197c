<script setup lang="ts">
import { computed } from 'vue'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import { useDivisions } from '@/frame/divisions'
import PageTitle from '@/frame/PageTitle.vue'
import DayRange from '@/ui/DayRange.vue'
import LoadState from '@/ui/LoadState.vue'
import type { MapPoint } from '@/ui/map/points'
import RegionMap from '@/ui/RegionMap.vue'
import EmptyState from '@/ui/EmptyState.vue'
import TableColumn from '@/ui/TableColumn.vue'
import { useLive } from '@/ui/useLive'
import { useFollowingLoad } from '@/ui/useLoad'
import { numberText, plainText } from '@/ui/format'
import RuleLink from '../sites/RuleLink.vue'
import { useAsked } from '../sites/useAsked'
import ClassTag from './ClassTag.vue'
import SiteFindings from './SiteFindings.vue'

type Assessment = Schemas['SiteAssessment']

const methods = {
  noise: '每个昼间、每个夜间的等效声级按能量平均，修约到整数后与功能区限值比较；小时数不足时不评价。',
  groundwater: '取该时段最后一次采样，按最差的单项指标定类。',
  soil: '取该时段最后一次采样，按用地类型选用筛选值和管制值；农用地另按 pH 值分档。',
  ecology: '取该时段最后一次评价；未报送指数时，由四个分项计算。',
  greenhouse: '温室气体无环境质量限值，仅显示平均值和变化，不评价是否达标。',
  hydrocarbons: '非甲烷总烃无国家环境质量限值，仅显示平均值和变化，不评价是否达标。',
}
const elements = Object.keys(methods) as (keyof typeof methods)[]

const divisions = useDivisions()
const { ask, asked } = useAsked()
const [kindParam, from, to, level, siteId] = [asked('kind'), asked('from'), asked('to'), asked('level'), asked('site')]
const kind = computed(() => elements.find(one => one === kindParam.value) ?? 'noise')
const load = useFollowingLoad(() => get('/api/elements', { kind: kind.value, from: from.value, to: to.value, division: divisions.scope.division }))
useLive('sites', () => void load.reload(), 5000)
const selectElement = (element: unknown) => ask({ kind: String(element), from: undefined, to: undefined, level: undefined, site: undefined })

const levelOf = (found: Assessment) => String(found.grade?.level ?? 0)
const allSites = computed(() => [...load.data.value?.sites ?? []].sort((one, other) => Number(levelOf(other)) - Number(levelOf(one))))
const rows = computed(() => allSites.value.filter(found => !level.value || levelOf(found) === level.value))
const chosenRow = computed(() => rows.value.find(found => found.site.id === siteId.value) ?? rows.value[0])
const classes = computed(() => [...load.data.value?.grades ?? [], null]
  .map(grade => ({ grade, key: String(grade?.level ?? 0), count: allSites.value.filter(found => found.grade?.level === grade?.level).length }))
  .filter(one => one.grade ?? (one.count && load.data.value?.grades.length)))
const rates = computed(() => ['昼间', '夜间'].flatMap(half => {
  const parts = allSites.value.flatMap(found => found.parts).filter(part => part.judged && part.name.startsWith(half))
  const [met, judged] = [parts.reduce((sum, part) => sum + part.met, 0), parts.reduce((sum, part) => sum + part.judged, 0)]
  return judged ? [{ half, met, judged }] : []
}))
function toneOf({ grade, good, parts }: Assessment) {
  if (!grade) return parts.length ? 'blue' : 'paused'
  return good ? 'good' : grade.level === load.data.value?.grades.length ? 'bad' : 'near'
}
const points = computed(() => rows.value.map((found): MapPoint => ({
  id: found.site.id, lon: found.site.longitude, lat: found.site.latitude, label: found.site.name, word: found.grade?.name,
  tone: toneOf(found),
})))
</script>

<template>
  <div class="in-column">
    <header class="card">
      <div class="tools in-row-wide gap-below">
        <PageTitle />
        <el-radio-group :model-value="kind" aria-label="要素" @change="selectElement">
          <el-radio-button v-for="one in elements" :key="one" :value="one">{{ words.SiteKind[one].word }}</el-radio-button>
        </el-radio-group>
        <DayRange :from="from ?? load.data.value?.from" :to="to ?? load.data.value?.to" @update:from="day => { from = day }" @update:to="day => { to = day }" />
      </div>
      <p class="hint">{{ methods[kind] }}仅计生态环境部门的点位。</p>
      <p v-for="rule in load.data.value?.rules" :key="rule.digest" class="hint"><RuleLink :rule="rule" /></p>
    </header>
    <LoadState :load="load">
      <template #default="{ data }">
        <EmptyState v-if="!data.sites.length" class="card" kind="empty" :title="`暂无${words.SiteKind[data.kind].word}点位`" detail="登记点位并报送数据后，在此显示评价结果。">
          <RouterLink to="/sites">监测点位</RouterLink>
        </EmptyState>
        <template v-else>
          <div v-if="classes.length" class="figures">
            <button v-for="one in classes" :key="one.key" type="button" class="card" :aria-pressed="level === one.key"
              @click="level = level === one.key ? undefined : one.key">
              <ClassTag :grade="one.grade" /><span><b>{{ one.count }}</b> 个点位</span>
            </button>
            <button v-for="rate in rates" :key="rate.half" type="button" class="card" @click="level = undefined">
              {{ rate.half }}达标率<span><b>{{ numberText(100 * rate.met / rate.judged, 1) }}%</b> {{ rate.met }}/{{ rate.judged }} 点次</span>
            </button>
          </div>
          <div class="card places">
            <RegionMap v-if="divisions.tree.length" :selected="chosenRow?.site.id" class="map" :region="divisions.tree[0]!.code" :points="points" label="点位分布"
              @update:selected="id => { siteId = id }" />
            <el-table :data="rows" size="small" max-height="280" class="sites" empty-text="暂无该类点位"
              :row-class-name="({ row }: { row: Assessment }) => (row === chosenRow ? 'current-row' : '')"
              @row-click="(row: Assessment) => { siteId = row.site.id }">
              <TableColumn :of="rows" label="点位" min-width="150">
                <template #default="{ row }"><button type="button" class="as-link">{{ plainText(row.site.name) }}</button></template>
              </TableColumn>
              <TableColumn :of="rows" label="事权" width="56"><template #default="{ row }">{{ words.SiteLevel[row.site.level].word }}</template></TableColumn>
              <TableColumn v-if="data.kind === 'noise' || data.kind === 'soil'" :of="rows" :label="data.kind === 'noise' ? '功能区' : '用地类型'"
                :width="data.kind === 'noise' ? 72 : 116">
                <template #default="{ row }">{{ row.site.zone ? words.SiteZone[row.site.zone].word : '未登记' }}</template>
              </TableColumn>
              <TableColumn v-if="data.grades.length" :of="rows" label="评价" width="120">
                <template #default="{ row }"><ClassTag :grade="row.grade" /></template>
              </TableColumn>
              <TableColumn :of="rows" label="情况" min-width="230"><template #default="{ row }">{{ row.says }}</template></TableColumn>
            </el-table>
          </div>
          <SiteFindings v-if="chosenRow" :found="chosenRow" :board="data" />
        </template>
      </template>
    </LoadState>
  </div>
</template>

<style scoped>
header p { margin: var(--gap-1) 0 0; }
.figures { display: grid; grid-template-columns: repeat(auto-fit, minmax(150px, 1fr)); gap: var(--gap-3); }
.figures button { display: flex; flex-direction: column; padding: var(--gap-2) var(--gap-4); color: var(--ink-2); text-align: left; cursor: pointer; }
.figures button[aria-pressed=true] { border-color: var(--accent); background: var(--accent-soft); }
.figures b { color: var(--ink); font-size: var(--text-figure); font-variant-numeric: tabular-nums; }
.places { display: flex; flex-wrap: wrap; gap: var(--gap-4); align-items: flex-start; }
.map { flex: 1 1 320px; height: 280px; min-height: 0; }
.sites { flex: 2 1 520px; width: auto; min-width: 0; cursor: pointer; }
</style>
