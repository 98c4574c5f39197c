<script setup lang="ts">
import { computed } from 'vue'
import type { RouteLocationRaw } from 'vue-router'
import type { Schemas } from '@/api/served'

/** Shows the equipment held and the equipment missing side by side on one scale. Each bar links to its rows. */
const props = defineProps<{ title: string, bars: { name: string, sum: Schemas['SumGapsSum'], to: RouteLocationRaw }[] }>()
const maxNeed = computed(() => Math.max(1, ...props.bars.map(bar => bar.sum.need ?? 0)))
const width = (pieces: number | null) => ({ width: `${100 * (pieces ?? 0) / maxNeed.value}%` })
</script>

<template>
  <section class="card">
    <header><h2>{{ title }}</h2><span class="hint"><i class="covered" /> 已配 <i class="gap" /> 缺口（件）</span></header>
    <RouterLink v-for="{ name, sum, to } in bars" :key="name" :to="to" class="bar">
      <span class="name one-line" :title="name">{{ name }}</span>
      <span class="track"><i class="covered" :style="width(sum.covered)" /><i class="gap" :style="width(sum.gap)" /></span>
      <span class="number">{{ sum.need === null ? '未知' : `缺 ${sum.gap} / ${sum.need}` }}</span>
    </RouterLink>
    <p v-if="!bars.length" class="hint">暂无缺口。</p>
  </section>
</template>

<style scoped>
section { flex: 1 1 400px; min-width: 0; }
header { display: flex; justify-content: space-between; margin-bottom: var(--gap-2); }
header i { display: inline-block; width: 10px; height: 10px; margin-left: var(--gap-2); }
.bar { display: grid; grid-template-columns: 11em minmax(0, 1fr) 6.5em; align-items: center; gap: var(--gap-2); padding: 3px 0; color: var(--ink); }
.track { display: flex; height: 14px; }
.covered { background: var(--series-1); }
.gap { background: #e5c37a; }
</style>
