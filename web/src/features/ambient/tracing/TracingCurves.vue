<script setup lang="ts">
import { computed } from 'vue'
import type { Schemas } from '@/api/served'
import type { ChartSeries } from '@/ui/chart/series'
import SeriesChart from '@/ui/SeriesChart.vue'
import { toMillis } from '@/ui/format'
import { HOUR, pointsOf } from './curves'

/** The site's curve beside an outfall's curve, shifted by the lag, and the median of the neighbouring sites. */
const props = defineProps<{ tracing: Schemas['ListTracesRow'], report: Schemas['TraceReport'], suspect?: Schemas['TraceSuspect'] }>()

const series = computed<ChartSeries[]>(() => {
  const { tracing, report } = props
  const outfall = props.suspect?.outfall
  const range = [toMillis(report.curve[0]?.at ?? tracing.fromAt), toMillis(report.curve[report.curve.length - 1]?.at ?? tracing.untilAt)] as const
  return [
    { key: 'site', name: `本站${tracing.factorName}`, unit: tracing.unit, points: pointsOf(report.curve) },
    ...report.region.length ? [{ key: 'region', name: '周边站点中位数', unit: tracing.unit, substituted: true, points: pointsOf(report.region) }] : [],
    ...outfall
      ? [{
          key: 'outfall', name: `排放的${outfall.factorName}${outfall.lagHours ? `，后移${outfall.lagHours}小时` : ''}`,
          // A distinct unit gives the outfall's series its own axis.
          unit: `排放口 ${outfall.unit}`, points: pointsOf(outfall.curve, outfall.lagHours).filter(([at]) => at >= range[0] && at <= range[1]),
        }]
      : [],
  ]
})
// Each value is plotted at the start of its hour, so the band is shifted back by half an hour.
const riseBands = computed(() =>
  [{ kind: 'mark' as const, label: '溯源时段', from: toMillis(props.tracing.fromAt) - HOUR / 2, to: toMillis(props.tracing.untilAt) - HOUR / 2 }])
const limits = computed(() => (props.report.rise.threshold === null ? [] : [{ label: '升高线', value: Number(props.report.rise.threshold.toPrecision(3)) }]))
</script>

<template>
  <SeriesChart :series="series" :bands="riseBands" :limits="limits" :height="290" />
</template>
