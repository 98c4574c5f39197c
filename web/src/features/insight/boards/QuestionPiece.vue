<script setup lang="ts">
import { computed, watchEffect } from 'vue'
import { words } from '@/api/words'
import AnswerView from '@/features/insight/analysis/AnswerView.vue'
import { addressOf, type Question } from '@/features/insight/analysis/question'
import { useAnswer } from '@/features/insight/analysis/useAnswer'
import { useDivisions } from '@/frame/divisions'
import { plainText } from '@/ui/format'

/** The answer to a question with its summary text. The title links to the same question in 自助分析, where each number of a chart is a link. */
const props = defineProps<{ title: string, question: Question }>()
const emit = defineEmits<{ /** The board says once which days are on record. */ caveat: [title: string, note: string] }>()
const divisions = useDivisions()
const fullQuery = computed(() => ({ ...props.question, ...divisions.scope }))
const { data: answer, problem, loading, reload } = useAnswer(() => fullQuery.value)
const name = computed(() => plainText(props.title || (answer.value?.title ?? '分析')))
// Strips the area from the scope text, because the area is shown above the board.
const scope = computed(() => plainText(answer.value?.scope.replace(/^.*? · /, '') ?? ''))
const notes = computed(() => answer.value?.notes.filter(note => note !== answer.value?.coverageNote) ?? [])
const summaryText = computed(() => plainText([...answer.value?.words ?? [], ...notes.value].join('')))
watchEffect(() => emit('caveat', name.value, answer.value?.coverageNote ?? ''))
</script>

<template>
  <section class="card" :aria-label="name" :aria-busy="loading">
    <header>
      <h2><RouterLink :to="{ path: '/analysis', query: addressOf(fullQuery) }" title="在自助分析中打开">{{ name }}</RouterLink></h2>
      <span v-if="question.period !== 'days'" class="period" :title="scope">{{ words.AnalysisPeriod[question.period].word }}</span>
      <span v-if="!problem" class="hint" :title="scope">{{ answer?.shape === 'figure' ? scope.split(' · ')[0] : scope }}</span>
    </header>
    <p v-if="problem" class="hint" role="status">{{ problem.title }} <button type="button" class="as-link" @click="reload()">重试</button></p>
    <el-skeleton v-else-if="!answer" :rows="0" animated />
    <template v-else>
      <div class="view"><AnswerView :answer="answer" /></div>
      <p v-if="answer.shape !== 'figure'" class="words" :title="summaryText">{{ summaryText }}</p>
    </template>
  </section>
</template>

<style scoped>
.card { display: flex; flex-direction: column; gap: 6px; min-height: 0; padding: 10px 14px; overflow: hidden; }
/* In a narrow piece the dates wrap out of sight. */
header { display: flex; flex: none; flex-wrap: wrap; align-items: baseline; gap: var(--gap-2); height: 24px; overflow: hidden; white-space: nowrap; }
header .hint { flex: 1 0 10em; }
.period { color: var(--accent); font-weight: 600; }
h2, header .hint { overflow: hidden; text-overflow: ellipsis; }
h2 { flex: none; max-width: 100%; font-size: 15px; } h2 a { color: inherit; outline-offset: -2px; }
.view { display: flex; flex: 1; flex-direction: column; min-height: 0; }
.words { display: -webkit-box; flex: none; overflow: hidden; color: var(--ink-2); font-size: 13px; -webkit-box-orient: vertical; -webkit-line-clamp: 3; }
</style>
