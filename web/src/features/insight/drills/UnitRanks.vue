<script setup lang="ts">
import { computed } from 'vue'
import type { Schemas } from '@/api/served'
import { numberText } from '@/ui/format'

/** Ranks organisations by the mean points of their people. A click on the points shows those people. */
const props = defineProps<{ units: readonly Schemas['UnitRank'][] }>()
const chosenUnit = defineModel<string>('chosen', { required: true })
const maxPoints = computed(() => Math.max(0, ...props.units.map(one => one.points)) || 1)
</script>

<template>
  <h3 class="subheading">单位名次 <span class="hint">按参加人员的平均得分</span></h3>
  <ol aria-label="单位名次" tabindex="0">
    <li v-for="one in units" :key="one.id">
      <b>{{ one.rank }}</b>
      <span>{{ one.name }} <span class="hint">{{ one.people }}人</span> <mark v-if="one.honour">{{ one.honour }}</mark></span>
      <span class="plot" aria-hidden="true"><i :style="{ width: `${100 * Math.max(0, one.points) / maxPoints}%` }" /></span>
      <button type="button" class="as-link" :aria-pressed="chosenUnit === one.id" @click="chosenUnit = one.id">{{ numberText(one.points, 2) }}分</button>
    </li>
  </ol>
</template>

<style scoped>
.hint { font-weight: 400; }
ol { max-height: 260px; overflow-y: auto; margin: 0; padding: 0; list-style: none; font-size: 13px; }
li { display: grid; grid-template-columns: 28px minmax(0, 250px) minmax(40px, 1fr) 72px; align-items: center; gap: var(--gap-2); padding: 3px 0; }
.plot { height: 12px; background: var(--page); } i { display: block; height: 100%; background: var(--series-1); }
button { text-align: right; } mark { padding: 0 6px; border-radius: var(--radius); background: #fdf6e3; color: var(--near-text); font-size: 12px; }
</style>
