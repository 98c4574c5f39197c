<script setup lang="ts">
import { computed } from 'vue'
import type { ChartBand, ChartSeries } from '@/ui/chart/series'
import SeriesChart from '@/ui/SeriesChart.vue'
import { useLoad } from '@/ui/useLoad'
import { numberText, toMillis, unitText } from '@/ui/format'
import { curvesOf, meansOf, periodsOf, type Drawn } from './morning'

/** Charts of the flagged factor and of the flow, with the periods of the hits shaded. */
const props = defineProps<{ matter: Drawn }>()
const curves = useLoad(() => curvesOf(props.matter))
const charts = computed(() => [curves.data.value?.own, curves.data.value?.flow].flatMap((one, at) => (one
  ? [{
      key: one.code, name: one.name, means: meansOf(one, props.matter), height: at === 0 ? 180 : 120,
      series: [{
        key: one.code, name: one.name, unit: unitText(one.unit), points: one.points.map(point => [toMillis(point.at), point.value] as const),
      }] as ChartSeries[],
      limits: one.limits.flatMap(limit => (limit.upper === null ? [] : [{ value: limit.upper, label: limit.period }])),
    }]
  : [])))
const bands = computed(() => periodsOf(props.matter, curves.data.value?.from ?? 0).map((period): ChartBand => ({ ...period, kind: 'mark', label: '异常' })))
</script>

<template>
  <figure v-for="one in charts" :key="one.key">
    <figcaption>
      <b>{{ one.name }}</b>
      <template v-if="one.means"> 异常时段平均 {{ numberText(one.means.then, 2) }}，其余时段 {{ numberText(one.means.otherwise, 2) }}</template>
    </figcaption>
    <SeriesChart :series="one.series" :limits="one.limits" :bands="bands" :height="one.height" />
  </figure>
  <p v-if="!charts.length && !curves.loading.value" class="hint blank">{{ curves.problem.value?.title ?? '该时段未收到小时数据。' }}</p>
</template>

<style scoped>
figure { position: relative; margin: 6px 0 0; } figcaption { position: absolute; top: 0; right: 28px; font-size: 12px; } b { color: var(--accent); }
.blank { padding: 40px 0; text-align: center; }
</style>
