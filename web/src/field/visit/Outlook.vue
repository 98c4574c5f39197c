<script setup lang="ts">
import { computed } from 'vue'
import type { FormQuestion } from '@/ui/answers'
import { rangeText } from '@/features/cases/ordinary/range'
import { handbook } from '../law/handbook'
import { evidenceLacking } from '../notebook/lacks'
import type { Notebook } from '../notebook/notebook'

/** The possible consequences of a ticked violation, from the handbook on the phone. For reference only: they are decided in the case. */
const { book, question } = defineProps<{ book: Notebook, question: FormQuestion }>()
// A handbook fetched by an earlier version has neither `violations` nor `pardons`.
const bases = computed(() => question.violationCodes.flatMap(code => handbook.value?.violations?.find(one => one.code === code) ?? []))
const pardons = computed(() => (handbook.value?.pardons ?? [])
  .filter(item => !item.causes.length || item.causes.some(code => question.violationCodes.includes(code))))
const missingEvidence = computed(() => evidenceLacking(book, question))
const isCorrected = computed(() => !!book.visit.content.putRight?.length)
</script>

<template>
  <section v-if="bases.length" class="note outlook" aria-label="可能的处理">
    <b>可能的处理（仅供参考，不是处罚决定）</b>
    <p v-for="one in bases" :key="one.code">
      {{ one.name }}：<RouterLink :to="{ path: '/law', query: { q: one.article } }">{{ one.article }}</RouterLink>，罚款 {{ one.fine ?? rangeText(one) }}
    </p>
    <p v-if="question.evidence.length"><b>{{ missingEvidence.length ? `尚缺证据：${missingEvidence.join('、')}` : '本题要求的证据已具备' }}</b></p>
    <details v-for="item in pardons" :key="item.id">
      <summary>{{ item.name }}的条件（{{ item.conditions.length }} 项均须满足）</summary>
      <p v-for="one in item.conditions" :key="one.id">
        <b>{{ one.text }}</b>：{{ one.proof }}{{ one.fact === 'correction' && isCorrected ? '（本次检查已记有当场改正）' : '' }}
      </p>
      <p>{{ item.article }}</p>
    </details>
  </section>
</template>

<style scoped>
.outlook { display: grid; gap: 8px; }
summary { padding: 12px 0; }
</style>
