<script setup lang="ts">
import { computed } from 'vue'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import SeriesChart from '@/ui/SeriesChart.vue'
import StateTag from '@/ui/StateTag.vue'
import { numberText, shortText, toMillis } from '@/ui/format'

/** The queue status of one platform, with a chart of the last 24 hours. */
const props = defineProps<{ figures: Schemas['ReadRelaysFigures'], running: boolean }>()
const series = computed(() => ([['sent', '每5分钟发出'], ['waiting', '待发']] as const).map(([key, name]) =>
  ({ key, name, unit: '条', points: props.figures.curve.map(point => [toMillis(point.at), point[key]] as const) })))
</script>

<template>
  <dl class="figures">
    <div v-if="running">
      <dt>线路</dt>
      <dd><StateTag v-bind="figures.attended ? words.RelayLine[figures.line] : { word: '暂无正在转发的程序', tone: 'bad' }" /></dd>
      <dd class="hint">自 {{ shortText(figures.lineSince) }}</dd>
    </div>
    <div>
      <dt>待发（条）</dt><dd class="big">{{ numberText(figures.waiting) }}</dd>
      <dd v-if="figures.oldestAt" class="hint">最早的收于 {{ shortText(figures.oldestAt) }}</dd>
    </div>
    <div><dt>已发出（条）</dt><dd class="big">{{ numberText(figures.sent) }}</dd></div>
    <div><dt>已放弃（条）</dt><dd class="big" :class="{ fault: figures.givenUp }">{{ numberText(figures.givenUp) }}</dd></div>
    <div><dt>监控点（个）</dt><dd class="big">{{ numberText(figures.monitors) }}</dd></div>
  </dl>
  <SeriesChart v-if="figures.curve.length > 1" :series="series" :height="200" />
  <p v-else class="hint">转发几分钟后，在此显示最近24小时的曲线。</p>
</template>

<style scoped>
.figures { display: flex; flex-wrap: wrap; gap: var(--gap-3) 48px; margin: var(--gap-4) 0; }
dt { margin-bottom: var(--gap-1); }
.big { font-size: var(--text-figure); font-variant-numeric: tabular-nums; line-height: 1.1; }
</style>
