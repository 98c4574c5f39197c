<script setup lang="ts">
import { words } from '@/api/words'
import type { CaseFileView } from './case'

/** The open problems of the visits behind a case, and whether its closing closes them. */
defineProps<{ file: CaseFileView }>()
</script>

<template>
  <section v-if="file.openProblems.length" class="card no-print small-text gap-around" aria-label="尚未销号的问题">
    <p v-for="one in file.openProblems" :key="one.id">
      检查发现的问题 <RouterLink :to="`/problems/${one.id}`">{{ one.number }}</RouterLink>（{{ words.ProblemState[one.state].word }}）
      {{ one.followsCase && file.case.state !== 'closed' ? '结案时随案销号。' : '不随结案销号，请负责人打开办理。' }}
    </p>
  </section>
</template>
