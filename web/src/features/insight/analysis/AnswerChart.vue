<script setup lang="ts">
import { BarChart, LineChart, PieChart } from 'echarts/charts'
import { GridComponent, LegendComponent, TooltipComponent } from 'echarts/components'
import { use } from 'echarts/core'
import { CanvasRenderer } from 'echarts/renderers'
import { ref, watch } from 'vue'
import { useRouter } from 'vue-router'
import { useChart } from '@/ui/chart/useChart'
import { chartOf } from './chart'
import type { Analysed } from './question'

use([BarChart, LineChart, PieChart, GridComponent, LegendComponent, TooltipComponent, CanvasRenderer])

/** A click on a bar, a point or a slice opens its rows. */
const props = defineProps<{ answer: Analysed }>()
const router = useRouter()
const box = ref<HTMLElement>()
const chart = useChart(box, instance => {
  instance.on('click', ({ seriesIndex = 0, dataIndex }) => {
    const cell = props.answer.plot.series[seriesIndex]?.cells[dataIndex]
    if (cell?.rows) void router.push(cell.path)
  })
  draw()
})
function draw() {
  chart.value?.setOption(chartOf(props.answer), { notMerge: true })
}
watch(() => props.answer, draw)
</script>

<template>
  <div class="chart" role="img" :aria-label="`${answer.title}：${answer.words.join('')}`"><div ref="box" /></div>
</template>

<style scoped>
.chart { position: relative; flex: 1; min-height: 120px; overflow: hidden; }
.chart > div { position: absolute; top: 0; left: 0; width: 100%; height: 100%; }
</style>
