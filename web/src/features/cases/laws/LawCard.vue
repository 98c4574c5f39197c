<script setup lang="ts">
import { plainText } from '@/ui/format'
import type { CaseFileView } from '../ordinary/case'
import { titled } from '../ordinary/violations'
import { verdictOf } from './laws'

/** On the page of a case: which law applies, what may be fined twice, and what legal review has to look at. */
defineProps<{ file: CaseFileView }>()
</script>

<template>
  <section v-if="file.laws.length || file.doubles.length || file.doubts.length" class="card">
    <p v-for="{ violation, comparison } in file.laws" :key="violation" :class="{ near: comparison.otherIsLighter }">
      <b>{{ titled('新旧法', file, violation) }}</b>{{ verdictOf(comparison) }}
      <RouterLink :to="`/cases/${file.case.id}/law?violation=${violation}`">查看比较 ›</RouterLink>
    </p>
    <p v-for="(one, at) in file.doubles" :key="at" class="near">
      <b>可能是同一行为</b>{{ plainText(one.said) }} <RouterLink v-if="one.path" :to="one.path">打开 ›</RouterLink>
    </p>
    <p v-for="doubt in file.doubts" :key="doubt" class="near"><b>法制审核须核对</b>{{ plainText(doubt) }}</p>
  </section>
</template>

<style scoped>
p + p { margin-top: var(--gap-1); } b { margin-right: var(--gap-2); } .near { color: var(--near-text); }
</style>
