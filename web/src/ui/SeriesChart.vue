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
  /** The time range that is shown; without it, the range of the data. */
  range?: readonly [number, number]
  /** The description for screen readers. */
  label?: string
}>(), { limits: () => [], bands: () => [], height: 320, selectable: false, range: undefined, label: undefined })
const emit = defineEmits<{ select: [from: number, to: number] }>()

const box = ref<HTMLElement>()

const ariaLabel = computed(() => props.label ?? [
  `曲线图：${props.series.map(one => one.name).join('、')}`,
  ...props.limits.map(limit => `${limit.label} ${limit.value}`),
  ...props.bands.map(band => band.label ?? bandWords[band.kind]).slice(0, 5),
].join('；'))

// New data must not interrupt a selection that is being dragged, so the redraw waits until the mouse button is released.
let isDragging = false
let needsRedraw = false

function draw() {
  if (isDragging) { needsRedraw = true; return }
  chart.value?.setOption(describe(props.series, props.limits, props.bands, { selectable: props.selectable, whole: props.range, small: props.height < 200 }), {
    notMerge: true,
  })
  if (props.selectable) chart.value?.dispatchAction({ type: 'takeGlobalCursor', key: 'brush', brushOption: { brushType: 'lineX', brushMode: 'single' } })
}

const chart = useChart(box, instance => {
  instance.on('brushEnd', event => {
    const range = (event as { areas?: { coordRange?: [number, number] }[] }).areas?.[0]?.coordRange
    if (range) emit('select', fromAxis(range[0]), fromAxis(range[1]))
  })
  instance.getZr().on('mousedown', () => { isDragging = props.selectable })
  draw()
})
useEventListener('mouseup', release)
// Ends the drag after the chart's own listeners, which end the brush.
function release() {
  if (!isDragging) return
  setTimeout(() => {
    isDragging = false
    if (needsRedraw) { needsRedraw = false; draw() }
  })
}
watch(() => [props.series, props.limits, props.bands, props.range], draw)
</script>

<template>
  <div ref="box" class="series-chart" role="img" :aria-label="ariaLabel" :style="{ height: `${height}px` }" />
</template>

<style scoped>
.series-chart { width: 100%; min-width: 0; }
</style>
