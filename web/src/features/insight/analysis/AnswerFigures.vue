<script setup lang="ts">
import CellLink from '@/features/insight/counting/CellLink.vue'
import { changeText, type Analysed } from './question'

/** Each measure as one large number. */
defineProps<{ answer: Analysed }>()
</script>

<template>
  <div class="figures">
    <div v-for="(one, at) in answer.measures" :key="one.key" :title="one.definition">
      <p v-if="answer.measures.length > 1" class="hint">{{ one.title }}</p>
      <p>
        <b><CellLink :cell="answer.total[at]!.now" /></b> <template v-if="answer.total[at]!.now.value !== null">{{ one.unit }}</template>
        <span v-if="answer.total[at]!.partial && answer.total[at]!.now.value !== null" class="hint" :title="answer.notes[0]">（数据不全）</span>
        <span v-if="answer.total[at]!.before" class="hint">
          {{ answer.against }} <CellLink :cell="answer.total[at]!.before!" />
          <template v-if="answer.total[at]!.change !== null">，{{ changeText(answer.total[at]!, one.unit) }}</template>
        </span>
      </p>
    </div>
  </div>
</template>

<style scoped>
.figures { display: flex; flex-wrap: wrap; gap: var(--gap-2) 48px; overflow: auto; }
b { font-size: var(--text-figure); font-variant-numeric: tabular-nums; font-weight: 600; }
b a { color: var(--ink); }
span.hint { display: inline-block; margin-left: var(--gap-2); }
</style>
