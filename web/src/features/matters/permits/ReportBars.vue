<script setup lang="ts">
import { computed } from 'vue'
import type { Schemas } from '@/api/served'
import { shortNumber } from '@/ui/format'
import type { Period } from './permit'

/** Bar chart of one report line over several periods, with the measured total beside the reported total. */
const props = defineProps<{ periods: readonly Period[], line: Schemas['ComparedAmount'], chosen: string }>()
const emit = defineEmits<{ show: [period: string] }>()
const pairs = computed(() => props.periods.map(period => {
  const found = period.lines.find(one => one.place === props.line.place && one.factor === props.line.factor)
  const [measured, reported] = [found?.measured ?? null, found?.reported ?? null]
  return { period, measured, reported, gap: found?.match === 'understated' ? measured! - reported! : 0, blank: found?.match === 'blank' }
}))
const maxAmount = computed(() => Math.max(...pairs.value.flatMap(pair => [pair.measured ?? 0, pair.reported ?? 0])) || 1)
const barStyle = (value: number) => ({ height: `${value / maxAmount.value * 160}px` })
</script>

<template>
  <div class="bars">
    <button v-for="pair in pairs" :key="pair.period.name" type="button" :aria-pressed="pair.period.name === chosen" @click="emit('show', pair.period.name)">
      <span class="pair">
        <span v-if="pair.measured === null" class="none">没有<br>实测</span>
        <span v-else>{{ shortNumber(pair.measured) }}<i class="measured" :class="{ running: !pair.period.over }" :style="barStyle(pair.measured)" /></span>
        <span v-if="pair.reported === null" class="none">{{ !pair.period.over ? '未到\n报期' : pair.blank ? '未填' : '尚未\n录入' }}</span>
        <span v-else>
          <template v-if="pair.gap"><b class="caution">少<br>{{ shortNumber(pair.gap) }}</b><i class="gap" :style="barStyle(pair.gap)" /></template>
          <template v-else>{{ shortNumber(pair.reported) }}</template>
          <i class="reported" :style="barStyle(pair.reported)" />
        </span>
      </span>
      {{ pair.period.name.slice(5) || '全年' }}
    </button>
  </div>
</template>

<style scoped>
.bars { display: flex; overflow-x: auto; }
button { flex: 1 0 72px; padding: 0; border: 0; background: none; color: var(--ink-2); font-size: 12px; cursor: pointer; }
[aria-pressed=true] { color: var(--ink); font-weight: 600; }
.pair { display: flex; justify-content: center; align-items: flex-end; height: 200px; margin-bottom: 4px; border-bottom: 1px solid var(--line); }
.pair > span { width: 30px; margin: 0 1px; line-height: 1.3; white-space: nowrap; }
.pair .none { font-weight: 400; white-space: pre; }
i { display: block; }
.measured { background: var(--series-1); } .running { opacity: 0.45; }
.reported { background: var(--series-2); opacity: 0.7; }
.gap { border: 1px dashed var(--near); border-bottom: 0; background: var(--el-color-warning-light-9); }
</style>
