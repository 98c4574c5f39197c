<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { download, get } from '@/api/client'
import PinDialog from '@/features/insight/boards/PinDialog.vue'
import { useDivisions } from '@/frame/divisions'
import EmptyState from '@/ui/EmptyState.vue'
import { plainText } from '@/ui/format'
import LoadState from '@/ui/LoadState.vue'
import { useLoad } from '@/ui/useLoad'
import AnswerTable from './AnswerTable.vue'
import AnswerView from './AnswerView.vue'
import FileButton from './FileButton.vue'
import QuestionForm from './QuestionForm.vue'
import ShapePicker from './ShapePicker.vue'
import ShareButton from './ShareButton.vue'
import { addressOf, asked, firstQuestion, questionOf } from './question'
import { useAnswer } from './useAnswer'

/** 自助分析: the question at the left, its answer beside it. The whole question is stored in the URL. */
const datasets = useLoad(() => get('/api/datasets'))
const [route, router, divisions] = [useRoute(), useRouter(), useDivisions()]
const question = ref(firstQuestion(divisions.area))
/** The scope comes from the URL until the user chooses another at the top of the page. */
const scope = ref(divisions.scope)
watch(() => divisions.scope, chosen => { scope.value = chosen })
const fullQuery = computed(() => ({ ...question.value, ...scope.value }))

watch(() => route.query, query => {
  if (!query.dataset) return
  question.value = questionOf(query)
  scope.value = { division: String(query.division ?? '') || undefined, segment: String(query.segment ?? '') || undefined }
}, { immediate: true })
watch(() => JSON.stringify(addressOf(fullQuery.value)), () => {
  if (router.currentRoute.value.path === route.path) void router.replace({ query: addressOf(fullQuery.value) })
})

const { data: answer, problem, loading } = useAnswer(() => fullQuery.value)
const isPinOpen = ref(false)
</script>

<template>
  <header class="head">
    <h1>自助分析</h1><slot />
    <ShapePicker v-model="question.shape" class="no-print" />
    <span class="end" />
    <ShareButton :to="{ path: route.path, query: addressOf(fullQuery) }" />
    <FileButton :save="format => download('/api/analysis/file', { ...asked(fullQuery), format })" />
    <el-button type="primary" :disabled="!answer || Boolean(problem)" @click="isPinOpen = true">添加到看板</el-button>
  </header>
  <div class="desk">
    <aside class="card no-print" aria-label="问题">
      <LoadState v-slot="{ data }" :load="datasets"><QuestionForm v-model="question" :datasets="data" :answer="answer" /></LoadState>
    </aside>
    <section class="card answer" aria-label="结果" :aria-busy="loading">
      <EmptyState v-if="problem" kind="nothing-found" :title="problem.title" :code="problem.code">
        <el-button v-if="problem.code === 'analysis-area'" @click="scope = divisions.scope">切换至本辖区</el-button>
      </EmptyState>
      <el-skeleton v-else-if="!answer" :rows="8" animated />
      <template v-else>
        <h2>{{ answer.title }} <span class="hint">{{ plainText(answer.scope) }}</span></h2>
        <div class="beside" :class="{ drawn: ['bar', 'line', 'pie', 'map'].includes(answer.shape) }">
          <div class="view"><AnswerView :answer="answer" /></div>
          <div class="words" role="status">
            <p v-for="line in answer.words" :key="line">{{ plainText(line) }}</p>
            <p v-for="line in answer.notes" :key="line" class="note">{{ line }}</p>
          </div>
        </div>
        <AnswerTable v-if="answer.shape !== 'table' && answer.shape !== 'pivot' && answer.rows.length" :answer="answer" />
        <p v-for="one in answer.measures" :key="one.key" class="hint">{{ one.title }}：{{ one.definition }}</p>
      </template>
    </section>
  </div>
  <PinDialog v-if="isPinOpen && answer" v-model:open="isPinOpen" :question="{ ...question, shape: answer.shape }" :title="answer.title" />
</template>

<style scoped src="./head.css"></style>
<style scoped>
.desk { display: grid; flex: 1; grid-template-columns: 284px minmax(0, 1fr); gap: var(--gap-3); }
.answer { display: flex; flex-direction: column; gap: var(--gap-3); }
h2 .hint { margin-left: var(--gap-2); font-weight: 400; }
.beside { display: grid; grid-template-columns: minmax(0, 1fr) 220px; gap: var(--gap-4); }
.view { display: flex; flex-direction: column; }
.drawn .view { height: 330px; }
.words { display: flex; flex-direction: column; gap: var(--gap-2); padding-left: var(--gap-4); border-left: 1px solid var(--line); }
.note { color: var(--near-text); font-size: 13px; }
@media (max-width: 1100px) { .desk, .beside { grid-template-columns: minmax(0, 1fr); } .words { padding: 0; border: 0; } }
</style>
