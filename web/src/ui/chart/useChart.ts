import { useResizeObserver } from '@vueuse/core'
import { init, type EChartsType } from 'echarts/core'
import { onBeforeUnmount, onMounted, shallowRef, type Ref } from 'vue'

/** Makes an ECharts chart in an element once that is mounted, and keeps it as large as the element. */
export function useChart(box: Readonly<Ref<HTMLElement | undefined>>, setUp: (chart: EChartsType) => void) {
  const chart = shallowRef<EChartsType>()
  onMounted(() => {
    const instance = init(box.value!, undefined, { renderer: 'canvas', locale: 'ZH' })
    chart.value = instance
    setUp(instance)
  })
  useResizeObserver(box, () => chart.value?.resize())
  onBeforeUnmount(() => chart.value?.dispose())
  return chart
}
