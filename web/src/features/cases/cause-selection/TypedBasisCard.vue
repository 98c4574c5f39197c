<script setup lang="ts">
import { computed } from 'vue'
import StateTag from '@/ui/StateTag.vue'
import { plainText } from '@/ui/format'
import type { CaseFileView } from '../ordinary/case'
import { rangeText } from '../ordinary/range'
import CitedWords from './CitedWords.vue'
import { TYPED } from './pick'

/** The hand-typed legal basis of a case, beside the article's text if that is loaded, so that legal review can compare the two. */
const props = defineProps<{ file: CaseFileView }>()
const typedViolations = computed(() => props.file.violations.flatMap(one => (one.causeCode === TYPED && one.law ? [{ ...one, law: one.law }] : [])))
const confirmedBy = computed(() => (props.file.case.legalReview?.confirmsTypedBasis ? props.file.case.legalReview.byName : undefined))
</script>

<template>
  <section v-if="typedViolations.length" id="case-typed" class="card">
    <h2>自填依据 <StateTag :word="confirmedBy ? `${confirmedBy}已确认` : '待法制审核确认'" :tone="confirmedBy ? 'good' : 'near'" /></h2>
    <div v-for="{ number, law, actTo } in typedViolations" :key="number" class="one">
      <dl>
        <dt>违法行为</dt><dd>{{ plainText(law.chosen.name) }}</dd>
        <dt>违反的条款</dt><dd>{{ plainText(law.chosen.violatedLaw) }}</dd>
        <dt>处罚的条款</dt><dd>{{ plainText(law.chosen.penaltyLaw) }}</dd>
        <dt>罚款</dt><dd>{{ rangeText(law.chosen) }}</dd>
        <dt>其他处罚</dt><dd>{{ law.chosen.aggravated || '没有' }}</dd>
      </dl>
      <CitedWords :penalty="law.chosen.penaltyLaw" :duty="law.chosen.violatedLaw" :day="actTo" />
    </div>
    <p class="hint">案由目录未收录该条款。如填写有误，请承办人在调查阶段通过“认定违法事实”更正。</p>
  </section>
</template>

<style scoped>
h2 { display: flex; align-items: center; gap: var(--gap-2); }
.one { display: grid; grid-template-columns: repeat(auto-fit, minmax(300px, 1fr)); gap: var(--gap-4); margin: var(--gap-2) 0; }
dl { display: grid; grid-template-columns: auto minmax(0, 1fr); gap: 4px var(--gap-4); align-content: start; }
</style>
