<script setup lang="ts">
import { BarChart } from 'echarts/charts'
import { GridComponent, LegendComponent, TooltipComponent } from 'echarts/components'
import { use } from 'echarts/core'
import { CanvasRenderer } from 'echarts/renderers'
import { ref, watch } from 'vue'
import { useChart } from '@/ui/chart/useChart'
import { numberText } from '@/ui/format'
import type { Bar } from './amount'

use([BarChart, GridComponent, LegendComponent, TooltipComponent, CanvasRenderer])

/** Bar chart of amounts by day or month. Measured amounts are filled bars, with substituted amounts stacked on top as hollow bars. */
const props = defineProps<{ bars: readonly Bar[], byMonth: boolean }>()
const emit = defineEmits<{ select: [day: string] }>()
const box = ref<HTMLElement>()
const chart = useChart(box, instance => {
  instance.on('click', event => { if (typeof event.dataIndex === 'number') emit('select', props.bars[event.dataIndex]!.from) })
  draw()
})

const dayLabel = (day: string) => (props.byMonth ? `${Number(day.slice(5, 7))}月` : `${Number(day.slice(5, 7))}-${day.slice(8)}`)
const describeChart = () => `柱状图：${props.bars.map(bar => `${dayLabel(bar.from)} ${numberText(bar.measured + bar.substituted, 2)} kg`).slice(-7).join('，')}`

function draw() {
  chart.value?.setOption(
    {
      animation: false,
      textStyle: { fontFamily: '"PingFang SC","Microsoft YaHei","Noto Sans SC","Noto Sans CJK SC",sans-serif' },
      grid: { left: 62, right: 12, top: 34, bottom: 26 },
      legend: {
        top: 0, textStyle: { color: '#55605b' },
        data: ['实测', { name: '替代', itemStyle: { color: '#ffffff', borderColor: '#b5651d', borderWidth: 1 } }],
      },
      tooltip: { trigger: 'axis', renderMode: 'richText', confine: true, valueFormatter: (value: number) => `${numberText(value, 3)} kg` },
      xAxis: { type: 'category', data: props.bars.map(bar => dayLabel(bar.from)), axisLabel: { color: '#55605b', hideOverlap: true } },
      yAxis: { type: 'value', name: 'kg', axisLabel: { color: '#55605b' }, splitLine: { lineStyle: { color: '#e9edeb' } } },
      series: [
        { type: 'bar', name: '实测', stack: 'amount', data: props.bars.map(bar => bar.measured), itemStyle: { color: '#1f6f5c' }, barMaxWidth: 26 },
        {
          type: 'bar', name: '替代', stack: 'amount', data: props.bars.map(bar => bar.substituted),
          itemStyle: { color: '#ffffff', borderColor: '#b5651d', borderWidth: 1, borderType: 'dashed' }, barMaxWidth: 26,
        },
      ],
    },
    { notMerge: true },
  )
}

watch(() => [props.bars, props.byMonth], draw)
</script>

<template>
  <div ref="box" class="bars" role="img" :aria-label="describeChart()" />
</template>

<style scoped>
.bars { width: 100%; height: 240px; min-width: 0; }
</style>
