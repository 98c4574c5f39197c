<script setup lang="ts">
import { computed } from 'vue'
import type { Schemas } from '@/api/served'
import { numberText, plainText } from '@/ui/format'

/** Preview of the verdicts on measurements, before anything is written. */
const props = defineProps<{
  counts: Schemas['VerdictCounts']
  remarks: readonly string[]
  sentences?: readonly string[]
  chart?: Schemas['VerdictChart'] | null
}>()
const words = { compliant: '达标', exceeded: '超标', warned: '预警', invalid: '故障、停运等', waiting: '待定' } as const
const parts = computed(() => (Object.keys(words) as (keyof typeof words)[]).map(key => ({ key, word: words[key], count: props.counts[key] ?? 0 })))
const hourCount = computed(() => parts.value.reduce((sum, part) => sum + part.count, 0))
const axisMax = computed(() => 1.05 * Math.max(props.chart?.limit ?? 0, ...props.chart?.hours.map(one => one.value) ?? []) || 1)
const percentOf = (value: number) => `${Math.max(0, value) / axisMax.value * 100}%`
</script>

<template>
  <section class="card verdicts" aria-label="导入后的判定">
    <header><h3>导入后的判定</h3><span v-if="hourCount" class="hint">{{ numberText(hourCount, 0) }} 个小时值</span></header>
    <template v-if="hourCount">
      <div class="bar" aria-hidden="true">
        <i v-for="part in parts.filter(one => one.count)" :key="part.key" :class="part.key" :style="{ flexGrow: part.count }" />
      </div>
      <div class="parts">
        <p v-for="part in parts.filter(one => one.count || one.key === 'exceeded')" :key="part.key">
          <b>{{ numberText(part.count, 0) }}</b><span><i :class="part.key" />{{ part.word }}</span>
        </p>
      </div>
    </template>
    <p v-if="counts.days" :class="{ over: counts.daysExceeded }">{{ counts.days }} 个日均值，{{ counts.daysExceeded ? `${counts.daysExceeded} 个超标` : '均达标' }}</p>
    <p v-else-if="!hourCount" class="hint">暂无可判定的数值。</p>
    <figure v-if="chart">
      <figcaption>{{ plainText(chart.title) }}</figcaption>
      <div class="plot" role="img" :aria-label="`${plainText(chart.title)}的各小时值`">
        <i v-for="one in chart.hours" :key="one.hour" :class="one.verdict" :style="{ left: `${one.hour / 24 * 100}%`, height: percentOf(one.value) }"
          :title="`${one.hour}时 ${one.value} ${chart.unit}，${words[one.verdict]}`" />
        <span v-if="chart.limit !== null" class="limit" :style="{ bottom: percentOf(chart.limit) }">限值 {{ chart.limit }} {{ chart.unit }}</span>
      </div>
      <div class="hours" aria-hidden="true"><span v-for="at in 6" :key="at" class="grow">{{ (at - 1) * 4 }}时</span></div>
    </figure>
    <p v-if="sentences?.length" class="said muted">{{ plainText(sentences[0]!) }}</p>
    <details v-if="sentences && sentences.length > 1">
      <summary>其余的超标</summary>
      <p v-for="one in sentences.slice(1)" :key="one" class="said muted">{{ plainText(one) }}</p>
    </details>
    <p v-for="one in remarks.slice(0, 10)" :key="one" class="caution">{{ plainText(one) }}</p>
    <p v-if="remarks.length > 10" class="caution">还有 {{ remarks.length - 10 }} 条同类的提示。</p>
  </section>
</template>

<style scoped>
.verdicts { display: flex; flex-direction: column; gap: 6px; padding: 10px 14px; font-size: 13px; }
header { display: flex; align-items: baseline; gap: var(--gap-2); }
.bar { display: flex; height: 10px; overflow: hidden; border-radius: 2px; } .bar i { min-width: 4px; } .bar i + i { margin-left: 1px; }
.compliant { background: var(--el-color-primary-light-5); } .exceeded { background: var(--overdue); } .invalid { background: #bcc4c0; }
.waiting { background: var(--near); } .warned { background: var(--alarm-blue); }
.parts { display: flex; flex-wrap: wrap; justify-content: space-between; }
.parts b { display: block; font-size: 22px; line-height: 1.3; font-variant-numeric: tabular-nums; } .parts span { color: var(--ink-2); font-size: 12px; }
.parts i { display: inline-block; width: 10px; height: 10px; margin-right: 3px; border-radius: 2px; vertical-align: -1px; }
.over { color: var(--overdue-text); font-weight: 600; }
figure { padding-top: 6px; border-top: 1px solid var(--line); } figcaption { font-weight: 600; }
.plot { position: relative; height: 96px; margin-top: 14px; } .plot i { position: absolute; bottom: 0; width: 3.4%; border-radius: 1px 1px 0 0; }
.limit { position: absolute; right: 0; left: 0; border-bottom: 1px dashed var(--overdue); color: var(--overdue-text); font-size: 12px; text-align: right;
  pointer-events: none; }
.hours { display: flex; color: var(--ink-2); font-size: 12px; }
summary { color: var(--accent); }
</style>
