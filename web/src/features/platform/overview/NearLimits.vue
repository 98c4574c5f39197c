<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { shortName } from '@/features/monitoring/latest/latest'
import { useDivisions } from '@/frame/divisions'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { useHeight } from '@/ui/list/useWidth'
import { plainText, shortNumber } from '@/ui/format'
import OverviewPanel from './OverviewPanel.vue'

/** 离限值最近: dots show values as a percentage of each outlet's own limit, so that nitrogen oxides and COD are comparable. The bar is the range of the last 24
 * hours. */
type Row = Schemas['LatestRow']
defineProps<{
  waitsFor?: string
  /** True if all outlets belong to one enterprise, whose name is then omitted. */
  own?: boolean
}>()
const divisions = useDivisions()
const load = useLoad(() => get('/api/readings/latest', { size: 40, ...divisions.scope }))
watch(() => divisions.scope, () => load.reload())
useLive('readings', () => void load.reload(), 30_000)

const box = ref<HTMLElement>()
const height = useHeight(box)
const maxRows = computed(() => Math.max(3, Math.floor((height.value || 190) / 24)))
const rows = computed(() => (load.data.value?.items ?? []).flatMap(row => {
  const value = row.values.find(one => one.code === row.worst)
  if (!value || value.share === null || value.limit === null || value.value === null) return []
  const hours = row.curve.filter((one): one is number => one !== null).map(one => shareOf(one, value))
  return [{ row, value, share: value.share, low: Math.min(value.share, ...hours), high: Math.max(value.share, ...hours) }]
}).sort((a, b) => b.share - a.share).slice(0, maxRows.value))
function shareOf(number: number, { lower, limit }: Row['values'][number]) {
  if (lower === null) return number / limit!
  const half = (limit! - lower) / 2
  return Math.abs(number - lower - half) / half
}
const maxShare = 1.8
const positionOf = (share: number) => `${Math.min(share, maxShare) / maxShare * 100}%`
const nameOf = (code: string) => load.data.value?.columns.find(one => one.code === code)?.name ?? code
</script>

<template>
  <OverviewPanel title="最接近限值的排放口" hint="圆点：当前值；横线：24 小时范围" :load="load" to="/readings/latest" more="实时数据" :waits-for="waitsFor">
    <template #default>
      <div class="scale" aria-hidden="true">
        <span class="axis"><i :style="{ left: positionOf(0) }">0</i><i :style="{ left: positionOf(.5) }">50%</i><i :style="{ left: positionOf(1) }"
          class="limit">限值</i><i
          :style="{ left: positionOf(1.5) }">150%</i></span>
        <span class="last">现值/限值</span>
      </div>
      <ol ref="box">
        <li v-for="{ row, value, share, low, high } in rows" :key="row.id">
          <RouterLink :to="`/readings?outlets=${row.id}&factors=${value.code}`" :title="`${row.enterpriseName} ${row.name}`">
            <template v-if="own">{{ row.code }} {{ plainText(row.name) }}</template>
            <template v-else>{{ plainText(shortName(row.enterpriseName)) }} <small>{{ plainText(row.name) }}</small></template>
          </RouterLink>
          <span>{{ nameOf(value.code) }}</span>
          <span class="track">
            <i class="range" :style="{ left: positionOf(low), right: `calc(100% - ${positionOf(high)})` }" />
            <i class="line" :style="{ left: positionOf(1) }" />
            <i class="dot" :class="share > 1 ? 'over' : share >= .8 ? 'near' : ''" :style="{ left: positionOf(share) }" />
          </span>
          <span class="last"><b
            :class="{ bad: share > 1 }">{{ shortNumber(value.value!) }}</b> /{{ value.lower === null ? '' : `${value.lower}-` }}{{ value.limit }}</span>
        </li>
      </ol>
      <p v-if="rows.length === 0" class="none">最近一小时无可比数值。</p>
    </template>
  </OverviewPanel>
</template>

<style scoped>
.scale, li { display: grid; grid-template-columns: minmax(0, 2.1fr) 76px minmax(0, 2.1fr) 92px; gap: var(--gap-3); align-items: center; padding: 0 14px; }
.scale { flex: none; height: 18px; color: var(--ink-2); font-size: 12px; }
.axis { position: relative; grid-column: 3; height: 18px; }
.axis i { position: absolute; font-style: normal; transform: translateX(-50%); white-space: nowrap; }
.limit { color: var(--overdue-text); font-weight: 600; }
ol { display: flex; flex: 1; flex-direction: column; min-height: 0; margin: 0 0 8px; padding: 0; overflow: hidden; list-style: none; }
li { flex: 1; max-height: 30px; min-height: 22px; font-size: 13px; }
li > * { overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
a { color: var(--ink); } a:hover { color: var(--accent); }
small { color: var(--ink-2); font-size: 12px; }
.track { position: relative; height: 100%; overflow: visible; }
.track::before { position: absolute; top: 50%; right: 0; left: 0; height: 1px; background: var(--line); content: ''; }
.range { position: absolute; top: calc(50% - 2px); height: 4px; border-radius: 2px; background: #c9d3ce; }
.line { position: absolute; top: -1px; bottom: -1px; border-left: 1px dashed var(--overdue); }
.dot { position: absolute; top: calc(50% - 5px); width: 10px; height: 10px; margin-left: -5px; border-radius: 50%; background: var(--series-1); }
.dot.near { background: var(--near); }
.dot.over { border-radius: 1px; background: var(--overdue); transform: rotate(45deg); }
.last { color: var(--ink-2); text-align: right; font-variant-numeric: tabular-nums; }
.last b { color: var(--ink); } .last .bad { color: var(--overdue-text); }
.none { padding: 0 14px; color: var(--ink-2); }
@media (max-width: 700px) {
  .scale, li { grid-template-columns: minmax(0, 1fr) 66px minmax(0, 1fr) 76px; gap: var(--gap-2); }
  .axis i:not(.limit) { display: none; }
}
</style>
