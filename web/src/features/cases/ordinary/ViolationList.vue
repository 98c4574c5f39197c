<script setup lang="ts">
import StateTag from '@/ui/StateTag.vue'
import { dayText, plainText } from '@/ui/format'
import { yuan, type CaseFileView } from './case'
import type { Offer } from './next'
import { rangeText } from './range'
import { ofOneViolation, ordinalOf, penaltyOf, several, titled, weighedSum, type Violation } from './violations'

/** Several violations side by side: each with its facts, basis and fine, and what may be done to it. */
const props = defineProps<{ file: CaseFileView }>()
const emit = defineEmits<{ take: [offer: Offer] }>()
const penalty = () => penaltyOf(props.file)
const partOf = (one: Violation) => penalty()?.parts?.[one.number - 1]
const fineOf = (one: Violation) => (penalty() ? partOf(one)?.fine : one.assessment?.confirmed)
const totalFine = () => (penalty() ? penalty()!.fine : weighedSum(props.file))
const actsOf = (one: Violation) => props.file.next.filter(next => ofOneViolation.has(next.act) && !next.blocked
  && (next.act !== 'dropViolation' || one.number > 1) && (next.act !== 'assessFine' || one.law))
const startAction = (next: CaseFileView['next'][number], { number }: Violation) =>
  emit('take', { ...next, key: next.act, word: titled(next.word, props.file, number), violation: number })
</script>

<template>
  <section v-if="several(file)" id="case-violations" class="card violations">
    <h2>违法行为 <small>{{ file.violations.length }} 项，分别裁量，写入同一份决定书<template v-if="totalFine()">；合计 {{ yuan(totalFine()!) }}</template></small></h2>
    <ol class="unmarked small-text">
      <li v-for="one in file.violations" :key="one.number">
        <b>{{ ordinalOf(one.number) }}</b>
        <div>
          <b>{{ one.causeName }}</b> <span class="hint">{{ dayText(one.actFrom) }} 至 {{ dayText(one.actTo) }} · {{ plainText(one.place) }}</span>
          <p>{{ plainText(one.facts) }}</p>
          <p class="no-print in-row-wide">
            <button v-for="next in actsOf(one)" :key="next.act" type="button" class="as-link" @click="startAction(next, one)">{{ next.word }}</button>
          </p>
        </div>
        <div>
          <template v-if="one.law">{{ one.law.chosen.penaltyLaw }}<p class="hint">{{ rangeText(one.law.chosen, one.law.counted) }}</p></template>
          <StateTag v-else word="未选定依据" tone="near" />
        </div>
        <div class="fine">
          <StateTag v-if="partOf(one)?.pardon" word="不予处罚" tone="good" />
          <b v-else-if="fineOf(one)">{{ yuan(fineOf(one)!) }}</b>
          <span v-else class="hint">{{ penalty() ? '未单列罚款' : '未裁量' }}</span>
        </div>
      </li>
    </ol>
  </section>
</template>

<style scoped>
.violations { padding: var(--gap-3) 0 0; scroll-margin-top: var(--gap-3); }
h2 { padding: 0 var(--gap-4) var(--gap-2); } h2 small { color: var(--ink-2); font-size: 13px; font-weight: 400; }
li { display: grid; grid-template-columns: 48px minmax(0, 3fr) minmax(0, 1fr) 110px; gap: var(--gap-3); padding: var(--gap-2) var(--gap-4);
  border-top: 1px solid var(--line); overflow-wrap: anywhere; }
.fine { text-align: right; }
</style>
