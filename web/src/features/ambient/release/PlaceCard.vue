<script setup lang="ts">
import { computed } from 'vue'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import StateTag from '@/ui/StateTag.vue'
import { dateText, numberText, plainText, shortText } from '@/ui/format'

/** One factor at one place: the departments side by side, with method, time and distance. */
const props = defineProps<{ line: Schemas['ReleaseLine'] }>()
const place = computed(() => props.line.place)
const maxMean = computed(() => Math.max(...place.value.figures.map(figure => Math.abs(figure.mean))) || 1)
const formatAmount = (value: number | null) => `${numberText(value ?? 0, 8)} ${place.value.unit}`.trim()
const valuesPath = (figure: Schemas['PlaceFiguresFigure']) =>
  `/sites/${figure.siteId}?period=${figure.period}&from=${dateText(figure.first)}&to=${dateText(figure.last)}&factor=${place.value.key.split('/')[1]}`
</script>

<template>
  <section class="place-card">
    <header class="in-row gap-below">
      <h3>{{ plainText(place.place) }} · {{ place.factor }}</h3>
      <StateTag v-if="!line.differs" word="一致" tone="good" />
      <StateTag v-else-if="line.holds" word="已说明" tone="blue" />
      <StateTag v-else :word="line.outdated ? '说明后数据有变化' : '不一致'" tone="bad" />
      <span class="hint">相差 {{ formatAmount(place.spread) }}，允许 {{ formatAmount(place.allowed) }}</span>
      <span class="act at-end"><slot /></span>
    </header>
    <div class="sides">
      <div v-for="figure in place.figures" :key="figure.siteId" class="side" :class="{ holds: line.differs && line.holds?.siteId === figure.siteId }">
        <p>
          {{ plainText(figure.department) }} <RouterLink :to="valuesPath(figure)" class="mean">{{ formatAmount(figure.mean) }}</RouterLink>
          <StateTag v-if="line.differs && line.holds?.siteId === figure.siteId" word="以此为准" tone="accent" />
        </p>
        <span class="bar"><i :style="{ width: `${100 * Math.abs(figure.mean) / maxMean}%` }" /></span>
        <dl class="term-list small-text">
          <dt>方法</dt><dd>{{ plainText(figure.method) || '未登记' }}</dd>
          <dt>时间</dt><dd>{{ words.SitePeriod[figure.period].word }} {{ figure.values }} 个，{{ shortText(figure.first) }} 至 {{ shortText(figure.last) }}</dd>
          <dt>位置</dt><dd>{{ plainText(figure.site) }}{{ figure.metres ? `，相距 ${figure.metres} 米` : '' }}</dd>
        </dl>
      </div>
    </div>
    <p v-if="line.explanation" class="gap-above">
      {{ line.outdated ? '此前的说明' : '说明' }}：{{ plainText(line.explanation.reason) }}
      <span class="hint">{{ plainText(line.explanation.by) }} {{ shortText(line.explanation.at) }}</span>
    </p>
  </section>
</template>

<style scoped>
.place-card { padding: var(--gap-3) 0; border-top: 1px solid var(--line); }
.sides { display: grid; grid-template-columns: repeat(auto-fit, minmax(260px, 1fr)); gap: var(--gap-3); }
.side { padding: var(--gap-2) var(--gap-3); border: 1px solid var(--line); border-radius: var(--radius); }
.side.holds { border-color: var(--accent); }
.mean { margin: 0 var(--gap-2); font-size: var(--text-title); font-weight: 600; font-variant-numeric: tabular-nums; }
.bar { display: block; height: 6px; margin: var(--gap-1) 0 var(--gap-2); background: var(--page); }
.bar i { display: block; height: 100%; background: var(--series-2); }
.side:first-child .bar i { background: var(--series-1); }
</style>
