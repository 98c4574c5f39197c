<script setup lang="ts">
import { computed, watch } from 'vue'
import { get } from '@/api/client'
import PlotStack from '@/ui/chart/PlotStack.vue'
import { useLoad } from '@/ui/useLoad'
import { DAY, isoText, minuteText } from '@/ui/format'
import { lanesOf, plotsOf } from './draw'
import type { OutletSeries } from './series'

/** A chart of the hours around a finding, with its limit, shown beside the sentence that describes them. Nothing is shown where a curve would add no
 * information. */
const props = defineProps<{ outlet: string, factor: string, from: number, until: number }>()

const isMeasured = computed(() => /^[aw]\d+$/.test(props.factor))
const span = computed(() => {
  const margin = Math.min(Math.max(props.until - props.from, DAY / 2), 3 * DAY)
  return [props.from - margin, Math.min(props.until + margin / 2, Math.max(props.until, Date.now()))] as const
})
const load = useLoad(async () => {
  if (!isMeasured.value) return []
  const query = { kind: 'hour', codes: props.factor, from: isoText(span.value[0]), to: isoText(span.value[1]) } as const
  return await get('/api/readings/together', { outlets: props.outlet, ...query }) as OutletSeries[]
})
watch(() => [props.outlet, props.factor, props.from], () => load.reload())
const plots = computed(() => plotsOf(load.data.value ?? [], [props.factor], 'hour', false, 'judged'))
const formatMoment = (at: number) => minuteText(at).replace(' ', 'T')
const formatRange = (from: number, until: number) => `${formatMoment(from)}~${formatMoment(until)}`
const chartUrl = computed(() =>
  `/readings?outlets=${props.outlet}&factors=${props.factor}&period=${formatRange(...span.value)}&selection=${formatRange(props.from, props.until)}`)
</script>

<template>
  <figure v-if="plots.length" class="beside">
    <PlotStack :plots="plots" :lanes="lanesOf(load.data.value ?? [], [factor]).filter(lane => lane.marks.length)" :from="span[0]" :until="span[1]"
      :selection="[from, until]" />
    <figcaption><RouterLink :to="chartUrl">在图表中打开 ›</RouterLink></figcaption>
  </figure>
</template>

<style scoped>
.beside { position: relative; display: flex; height: 230px; margin: 0 0 var(--gap-3); }
figcaption { position: absolute; top: 0; right: 4px; font-size: 13px; }
</style>
