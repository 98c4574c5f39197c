<script setup lang="ts">
import { useEventListener } from '@vueuse/core'
import { CustomChart, LineChart } from 'echarts/charts'
import { BrushComponent, DataZoomComponent, GridComponent, LegendComponent, MarkAreaComponent, MarkLineComponent, TooltipComponent } from 'echarts/components'
import { use } from 'echarts/core'
import { CanvasRenderer } from 'echarts/renderers'
import { computed, ref, watch } from 'vue'
import { describe, fromAxis } from './chart/option'
import { bandWords, type ChartBand, type ChartSeries, type LimitLine } from './chart/series'
import { useChart } from './chart/useChart'

use([
  LineChart, CustomChart, GridComponent, TooltipComponent, LegendComponent, MarkLineComponent, MarkAreaComponent, DataZoomComponent,
  BrushComponent, CanvasRenderer,
])

/** Lines over time with limits, gaps by name and marks below the axis. Ctrl + wheel zooms; with `selectable` a stretch can be drawn. */
const props = withDefaults(defineProps<{
  series: readonly ChartSeries[]
  limits?: readonly LimitLine[]
  bands?: readonly ChartBand[]
  height?: number
  selectable?: boolean
  /** The stretch that is shown; without it, as far as there is something. */
  range?: readonly [number, number]
  /** Said to those who cannot see the chart. */
  label?: string
}>(), { limits: () => [], bands: () => [], height: 320, selectable: false, range: undefined, label: undefined })
const emit = defineEmits<{ select: [from: number, to: number] }>()

const box = ref<HTMLElement>()

const spoken = computed(() => props.label ?? [
  `曲线图：${props.series.map(one => one.name).join('、')}`,
  ...props.limits.map(limit => `${limit.label} ${limit.value}`),
  ...props.bands.map(band => band.label ?? bandWords[band.kind]).slice(0, 5),
].join('；'))

// New data must not take the stretch out of a hand that is drawing it: they wait until the button is up.
let held = false
let late = false

function draw() {
  if (held) { late = true; return }
  chart.value?.setOption(describe(props.series, props.limits, props.bands, { selectable: props.selectable, whole: props.range, small: props.height < 200 }), {
    notMerge: true,
  })
  if (props.selectable) chart.value?.dispatchAction({ type: 'takeGlobalCursor', key: 'brush', brushOption: { brushType: 'lineX', brushMode: 'single' } })
}

const chart = useChart(box, made => {
  made.on('brushEnd', event => {
    const range = (event as { areas?: { coordRange?: [number, number] }[] }).areas?.[0]?.coordRange
    if (range) emit('select', fromAxis(range[0]), fromAxis(range[1]))
  })
  made.getZr().on('mousedown', () => { held = props.selectable })
  draw()
})
useEventListener('mouseup', release)
// After the chart's own listeners, which end the brush.
function release() {
  if (!held) return
  setTimeout(() => {
    held = false
    if (late) { late = false; draw() }
  })
}
watch(() => [props.series, props.limits, props.bands, props.range], draw)
</script>

<template>
  <div ref="box" class="series-chart" role="img" :aria-label="spoken" :style="{ height: `${height}px` }" />
</template>

<style scoped>
.series-chart { width: 100%; min-width: 0; }
</style>
