<script setup lang="ts">
import { words } from '@/api/words'
import { dayText, plainText } from '@/ui/format'
import { penaltyText, type CaseFileView } from '../ordinary/case'

/** The decisions of a case that were changed or revoked after they were made. */
defineProps<{ file: Pick<CaseFileView, 'undone'> }>()
</script>

<template>
  <section v-if="file.undone.length" class="card undone">
    <h2>被纠正的决定</h2>
    <p v-for="(one, at) in file.undone" :key="at">
      <RouterLink :to="`/papers/${one.decision.paperId}`">{{ one.decision.number }}</RouterLink>（{{ penaltyText(one.decision.penalty) }}）于 {{ dayText(one.on) }}
      被{{ plainText(one.byName) }}<b>{{ words.UndoneHow[one.how].word }}</b>（{{ plainText(one.number) }}）：
      <b>{{ words.UndoneGround[one.ground].word }}</b>。{{ plainText(one.reason) }}
      <span v-if="one.archived" class="hint">原卷已于 {{ dayText(one.archived.on) }} 归档，档号 {{ plainText(one.archived.number) }}；此后的材料另行归档。</span>
    </p>
  </section>
</template>

<style scoped>
.undone { display: grid; gap: var(--gap-2); border-left: 3px solid var(--overdue); font-size: 13px; }
</style>
