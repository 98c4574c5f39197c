<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import { download, get } from '@/api/client'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import DayRange from '@/ui/DayRange.vue'
import LoadState from '@/ui/LoadState.vue'
import { perform } from '@/ui/feedback'
import SeriesChart from '@/ui/SeriesChart.vue'
import EmptyState from '@/ui/EmptyState.vue'
import StateTag from '@/ui/StateTag.vue'
import TableColumn from '@/ui/TableColumn.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { isoText, numberText, shortText, toMillis } from '@/ui/format'
import { cellText, curveOf, headOf, latestOf, type Course } from './course'
import ReviewForm from './ReviewForm.vue'
import { useAsked } from './useAsked'
import ValueOrigins from './ValueOrigins.vue'

/** The values of a site: each factor's latest value, curve and data capture rate, and the rows with their origins. */
const props = defineProps<{ id: string, name: string }>()
const PAGE = 24
const session = useSession()
const { ask, asked } = useAsked()
const [period, from, to, code] = [asked('period'), asked('from'), asked('to'), asked('factor')]
const query = computed(() => ({ period: period.value as Course['period'] | undefined, from: from.value, to: to.value }))
const load = useLoad(() => get(`/api/sites/${props.id}/values`, query.value))
const page = ref(1)
watch([period, from, to], () => { page.value = 1; void load.reload() })
useLive('sites', () => void load.reload(), 5000)

const course = load.data
const factor = computed(() => course.value?.factors.find(one => one.code === code.value) ?? course.value?.factors[0])
const curve = computed(() => course.value && factor.value && curveOf(course.value, factor.value))
const tiles = computed(() => course.value?.factors.map(one => ({ ...one, latest: latestOf(course.value!, one) })) ?? [])
const rows = computed(() => [...course.value?.rows ?? []].reverse().slice((page.value - 1) * PAGE, page.value * PAGE))

const openedRow = shallowRef<Course['rows'][number]>()
const isReviewOpen = ref(false)
const stretch = shallowRef<[string, string]>()
function openReview(first?: string, last?: string) {
  stretch.value = first && last ? [first, last] : undefined
  openedRow.value = undefined
  isReviewOpen.value = true
}
// A range dragged over the curve selects the periods that begin within the range.
function onRangeDrawn(first: number, last: number) {
  const inside = course.value?.rows.filter(row => toMillis(row.at) >= first && toMillis(row.at) <= last) ?? []
  if (inside.length) openReview(isoText(inside[0]!.at), isoText(inside[inside.length - 1]!.at))
}
</script>

<template>
  <div class="tools no-print in-row gap-below">
    <el-radio-group :model-value="period ?? course?.period" aria-label="数据类型" @change="one => ask({ period: String(one), from: undefined, to: undefined })">
      <el-radio-button v-for="({ word }, key) in words.SitePeriod" :key="key" :value="key">{{ word }}</el-radio-button>
    </el-radio-group>
    <DayRange :from="from ?? course?.from" :to="to ?? course?.to" @update:from="day => { from = day }" @update:to="day => { to = day }" />
    <template v-if="course?.rows.length">
      <el-button @click="perform(() => download(`/api/sites/${id}/values/export`, query))">导出</el-button>
      <el-button v-if="session.may('reviewData')" @click="openReview()">审核数据</el-button>
      <span v-if="session.may('reviewData')" class="hint">也可在曲线上拖选需审核的时段。</span>
    </template>
  </div>
  <LoadState :load="load">
    <template #default="{ data }">
      <EmptyState v-if="!factor || !curve" kind="empty" :title="`该时段无${words.SitePeriod[data.period].word}`"
        detail="可更换时段或数据类型；数据由接口、文件或数采仪报送。" />
      <template v-else>
        <div class="tiles">
          <button v-for="tile in tiles" :key="tile.code" class="outlined" type="button" :aria-pressed="tile.code === factor.code" @click="code = tile.code">
            <span>{{ tile.name }}</span>
            <span><b>{{ tile.latest ? cellText(tile.latest.values[tile.code]) : '无有效值' }}</b> <small v-if="tile.latest">{{ tile.unit }}</small></span>
            <small v-if="tile.latest">{{ shortText(tile.latest.at) }}</small>
            <small v-if="tile.due">捕集率 {{ numberText(100 * tile.captured / tile.due, 1) }}%</small>
          </button>
        </div>
        <p class="hint sum gap-above">
          {{ factor.name }}：{{ factor.due ? `应有 ${factor.due} 个时段，${factor.captured} 个有有效值` : `${factor.captured} 个有效值` }}
          <template v-if="factor.mean !== null">；平均 {{ numberText(factor.mean, 8) }} {{ factor.unit }}</template>
        </p>
        <SeriesChart v-bind="curve" :height="240" :selectable="session.may('reviewData')" @select="onRangeDrawn" />
        <el-table :data="rows" size="small">
          <TableColumn :of="rows" :label="data.period === 'hour' ? '时段开始' : '采样时间'" width="136" fixed="left">
            <template #default="{ row }">{{ shortText(row.at) }}</template>
          </TableColumn>
          <TableColumn v-for="one in data.factors" :key="one.code" :of="rows" :label="headOf(one)" min-width="82" align="right">
            <template #default="{ row }">
              <StateTag v-if="row.values[one.code]?.flaw" v-bind="words.ValueFlaw[row.values[one.code]!.flaw!]" />
              <span v-else :class="{ hint: !row.values[one.code] }">{{ cellText(row.values[one.code]) }}</span>
            </template>
          </TableColumn>
          <TableColumn :of="rows" label="来源" width="130" fixed="right">
            <template #default="{ row }">
              <button type="button" class="as-link" @click="openedRow = row">
                {{ row.ways.map(way => words.ValueWay[way].word).join('、') }}{{ row.changed ? '（已修改）' : '' }}
              </button>
            </template>
          </TableColumn>
        </el-table>
        <el-pagination v-model:current-page="page" :page-size="PAGE" :total="data.rows.length" layout="total, prev, pager, next" size="small" background
          class="pages no-print" />
        <ValueOrigins :id="id" :course="data" :at="openedRow?.at" @close="openedRow = undefined" @review="at => openReview(at, at)" />
        <ReviewForm :id="id" v-model:open="isReviewOpen" :name="name" :course="data" :stretch="stretch" :code="factor.code" @done="load.reload()" />
      </template>
    </template>
  </LoadState>
</template>

<style scoped>
.tiles { display: grid; grid-template-columns: repeat(auto-fill, minmax(150px, 1fr)); gap: var(--gap-2); }
.tiles button { display: flex; flex-direction: column; padding: var(--gap-2) var(--gap-3); color: inherit; text-align: left; cursor: pointer; }
.tiles button[aria-pressed=true] { border-color: var(--accent); background: var(--accent-soft); }
.tiles b { font-size: var(--text-title); font-variant-numeric: tabular-nums; }
.tiles small { color: var(--ink-2); font-size: 12px; }
.pages { justify-content: flex-end; margin-top: var(--gap-2); }
</style>
