<script setup lang="ts">
import { computed } from 'vue'
import type { Schemas } from '@/api/served'
import type { ChartSeries } from '@/ui/chart/series'
import SeriesChart from '@/ui/SeriesChart.vue'
import TableColumn from '@/ui/TableColumn.vue'
import { DAY, numberText, paperDate, plainText, toMillis } from '@/ui/format'
import ClassTag from './ClassTag.vue'

/** One site: each figure beside its limit, and its trend over time. */
const props = defineProps<{ found: Schemas['SiteAssessment'], board: Schemas['ShowElementBoard'] }>()
const isSampled = computed(() => ['groundwater', 'soil', 'ecology'].includes(props.board.kind))
const hasBars = computed(() => props.found.parts.some(part => part.share !== null))
const limitWord = computed(() => (props.board.kind === 'soil' ? '筛选值 / 管制值' : 'Ⅲ类限值'))

// For daily measurements, a day without a value leaves a gap in the line.
const charts = computed(() => props.found.curves.map(curve => {
  const points = curve.points.flatMap(({ day, value }, at): ChartSeries['points'][number][] => {
    const before = curve.points[at - 1]
    return !isSampled.value && before && toMillis(day) - toMillis(before.day) > DAY
      ? [[toMillis(day) - DAY, null], [toMillis(day), value]]
      : [[toMillis(day), value]]
  })
  return {
    curve, part: props.found.parts.find(part => part.name.startsWith(curve.name)),
    series: [{ key: curve.name, name: curve.name, unit: curve.unit, points, farFromNought: true }],
    limits: curve.limit === null ? [] : [{ value: curve.limit, label: '限值' }],
  }
}))
const otherParts = computed(() => props.found.parts.filter(part => !charts.value.some(chart => chart.part === part)))
</script>

<template>
  <section class="card">
    <header>
      <h2>{{ plainText(found.site.name) }}</h2>
      <span v-if="found.on && isSampled" class="hint">{{ paperDate(found.on) }}的数据</span>
      <RouterLink class="at-end" :to="{ path: `/sites/${found.site.id}`, query: isSampled ? {} : { from: board.from, to: board.to } }">原始数据和来源 ›</RouterLink>
    </header>
    <p v-if="!found.parts.length" class="hint">{{ found.says }}。</p>
    <div class="parts">
      <figure v-for="chart in charts" :key="chart.curve.name">
        <figcaption v-if="chart.part">
          {{ chart.part.name }}{{ isSampled ? '' : '平均' }} <b>{{ numberText(chart.part.value) }}</b> {{ chart.part.unit }}
          <span v-if="!isSampled" class="hint">曲线为逐日的值</span>
        </figcaption>
        <SeriesChart :series="chart.series" :limits="chart.limits" :height="190" />
      </figure>
      <el-table v-if="otherParts.length" :data="otherParts" size="small" class="rest">
        <TableColumn :of="otherParts" label="指标" min-width="120"><template #default="{ row }">{{ row.name }}</template></TableColumn>
        <TableColumn :of="otherParts" label="监测值" min-width="110" align="right">
          <template #default="{ row }">{{ numberText(row.value, 8) }} {{ row.unit }}</template>
        </TableColumn>
        <template v-if="board.kind !== 'ecology'">
          <TableColumn :of="otherParts" :label="limitWord" min-width="130" align="right"><template #default="{ row }">{{ row.limit }}</template></TableColumn>
          <TableColumn v-if="hasBars" :of="otherParts" :label="`相对${limitWord.split(' ')[0]}的倍数`" min-width="300">
            <template #default="{ row }">
              <div v-if="row.share !== null" class="share">
                <span class="bar"><i :class="{ over: row.share > 1 }" :style="{ width: `${Math.min(100, row.share * 50)}%` }" /></span>
                {{ numberText(row.share, 2) }}
              </div>
              <span v-else class="hint">不计算倍数</span>
            </template>
          </TableColumn>
          <TableColumn :of="otherParts" label="单项评价" min-width="120"><template #default="{ row }"><ClassTag :grade="row.grade" /></template></TableColumn>
        </template>
      </el-table>
    </div>
  </section>
</template>

<style scoped>
header { display: flex; flex-wrap: wrap; gap: var(--gap-3); align-items: baseline; margin-bottom: var(--gap-2); }
.parts { display: flex; flex-wrap: wrap; gap: var(--gap-4); align-items: flex-start; }
figure, .rest { flex: 1 1 380px; width: auto; min-width: 0; margin: 0; }
figcaption b { font-size: 18px; }
.share { display: flex; gap: var(--gap-2); align-items: center; padding-left: var(--gap-2); }
.bar { position: relative; flex: 0 0 200px; height: 10px; background: var(--page); }
.bar::after { content: ''; position: absolute; top: -3px; bottom: -3px; left: 50%; border-left: 1px solid var(--ink-2); }
.bar i { display: block; height: 100%; background: var(--in-time); }
.bar .over { background: var(--overdue); }
</style>
