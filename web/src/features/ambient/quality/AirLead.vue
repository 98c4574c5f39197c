<script setup lang="ts">
import { computed } from 'vue'
import SparkLine from '@/ui/chart/SparkLine.vue'
import { plainText } from '@/ui/format'
import GradeChip from './GradeChip.vue'
import { airWord, figure, hourText, type AirNow, type AirPlace } from './quality'

/** The latest hour's air quality at one place: index, advice and the six pollutants. */
const props = defineProps<{ place: AirPlace, factors: AirNow['factors'], advice: AirNow['advice'], warned?: boolean }>()
const air = computed(() => props.place.now?.air)
const adviceText = computed(() => props.advice.find(one => one.level === air.value?.grade?.level)?.text
  ?? (air.value ? '部分污染物无数据，该小时不发布指数。' : '最近数小时未收到数据。'))
</script>

<template>
  <section class="card lead" aria-live="polite">
    <div>
      <h2>{{ plainText(place.name) }} <small v-if="place.now" class="hint">{{ hourText(place.now.until) }} · 按 {{ place.now.air.standard }}</small></h2>
      <p class="index">
        <b>{{ figure(air?.index) }}</b>
        <span><GradeChip :grade="air?.grade" :none="airWord(place)" /><small>{{ air?.primary.length ? `首要污染物 ${air.primary.join('、')}` : 'AQI' }}</small></span>
        <span v-if="place.trend.some(one => one !== null)" class="trend">
          <SparkLine :values="place.trend" :width="110" :height="36" /><small>近 24 小时</small>
        </span>
      </p>
      <p>{{ warned && (air?.grade?.level ?? 3) <= 2 ? '当前空气质量尚好。预警尚未解除，请按预警的提示做好防护。' : adviceText }}</p>
    </div>
    <dl>
      <div v-for="one in factors" :key="one.code">
        <dt>{{ one.name }}</dt><dd><b>{{ figure(air?.values[one.code], one.decimals) }}</b> {{ one.unit }}</dd>
      </div>
    </dl>
  </section>
</template>

<style scoped>
.lead { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(380px, 100%), 1fr)); gap: var(--gap-3) var(--gap-6); align-items: center; }
h2 small { font-weight: 400; }
.index { display: flex; align-items: center; gap: var(--gap-3); font-size: 16px; }
.index b { font-size: 52px; line-height: 1.25; }
.index small { display: block; color: var(--ink-2); font-size: 12px; }
.trend { margin-left: auto; text-align: right; }
dl { display: grid; grid-template-columns: repeat(3, minmax(0, 1fr)); gap: var(--gap-2); }
dl div { padding: 6px var(--gap-2); background: var(--page); }
dt, dd { color: var(--ink-2); font-size: 12px; white-space: nowrap; }
dd b { color: var(--ink); font-size: 20px; }
</style>
