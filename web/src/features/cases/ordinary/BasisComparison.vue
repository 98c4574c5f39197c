<script setup lang="ts">
import { computed } from 'vue'
import type { Schemas } from '@/api/served'
import ConsequenceTable from '../laws/ConsequenceTable.vue'
import { sidesOf } from '../laws/laws'
import RangeScale from '../laws/RangeScale.vue'
import type { Candidate } from './basis'
import { yuan } from './case'

/** 从旧兼从轻: the chosen tier beside the corresponding tier of the other law, with all the penalties of each. */
const props = defineProps<{ chosen: Candidate, comparison: Schemas['LawComparison'], counted?: number | null }>()
const sides = computed(() => sidesOf(props.chosen, props.comparison))
</script>

<template>
  <section class="comparison" aria-label="新旧法比较">
    <template v-if="comparison.options.length">
      <RangeScale :sides="sides" :counted="counted" />
      <ConsequenceTable :rows="comparison.consequences" />
    </template>
    <p :class="{ 'box-caution': comparison.otherIsLighter || comparison.needsReason }" role="status">
      {{ comparison.said }}<template v-if="comparison.ceiling">罚款不得超过 {{ yuan(comparison.ceiling) }}。</template>
    </p>
  </section>
</template>

<style scoped>
.comparison { display: flex; flex-direction: column; gap: var(--gap-2); font-size: 13px; }
</style>
