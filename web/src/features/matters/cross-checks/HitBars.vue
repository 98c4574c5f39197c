<script setup lang="ts">
import { computed } from 'vue'
import type { Schemas } from '@/api/served'
import { shortNumber } from '@/ui/format'

/** The sums of a hit by month. Months without rows are left out, so the bars are labelled with their months. */
const props = defineProps<{ names: readonly string[], bars: readonly Schemas['CrossBar'][] }>()
const maxValue = computed(() => Math.max(...props.bars.flatMap(bar => bar.values)))
const labelStep = computed(() => Math.ceil(props.bars.length / 5))
const ariaText = computed(() => props.bars.map(bar => `${bar.month} ${bar.values.join('、')}`).join('；'))
</script>

<template>
  <figure>
    <figcaption class="hint">
      <span v-for="(name, at) in names" :key="name"><i :class="`of-${at}`" />{{ name }}</span>
      <span>最高 {{ Number.isInteger(maxValue) ? maxValue : shortNumber(maxValue) }}</span>
    </figcaption>
    <div class="bars" role="img" :aria-label="ariaText">
      <div v-for="(bar, place) in bars" :key="bar.month" :title="`${bar.month}：${bar.values.join('、')}`">
        <i v-for="(value, at) in bar.values" :key="at" :class="`of-${at}`" :style="{ height: `${maxValue > 0 ? Math.max(0, value) / maxValue * 100 : 0}%` }" />
        <small v-if="place % labelStep === 0" class="hint">{{ bar.month }}</small>
      </div>
    </div>
  </figure>
</template>

<style scoped>
figure { padding-bottom: 22px; } figcaption span { margin-right: var(--gap-3); }
figcaption i { display: inline-block; width: 10px; height: 10px; margin-right: 4px; }
.bars { display: flex; height: 170px; margin-top: var(--gap-2); border-bottom: 1px solid var(--line); }
.bars > div { position: relative; display: flex; flex: 1; align-items: flex-end; justify-content: center; min-width: 0; margin: 0 1px; }
.bars i { flex: 1; max-width: 22px; } .of-0 { background: var(--series-1); } .of-1 { background: #8fb3de; }
small { position: absolute; top: 100%; white-space: nowrap; }
</style>
