<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { call } from '@/api/client'
import type { Schemas } from '@/api/served'
import AssistantProgress from '@/ui/assistant/AssistantProgress.vue'
import CheckedDraft from '@/ui/assistant/CheckedDraft.vue'
import { useAssistant } from '@/ui/assistant/useAssistant'
import { copyText } from '@/ui/copyText'
import { paperDate, plainText } from '@/ui/format'
import ArticleWords from './ArticleWords.vue'
import { readPath } from './versions'

/** A question of law to the assistant: its checked answer, and beside it the articles in the program's own text. */
const [question, day, taken] = [ref(''), ref<string>(), ref('')]
const asking = useAssistant()
const answered = shallowRef<Schemas['AskOfLawAnswered']>()

async function ask() {
  answered.value = undefined
  taken.value = ''
  answered.value = await asking.ask('/api/statutes/ask', { question: question.value, day: day.value || null })
}
const take = (request: Schemas['TakeDraftRequest']) => call('POST', '/api/statutes/take-draft', request)
function copy(text: string) {
  taken.value = text
  void copyText(text, '已复制')
}
</script>

<template>
  <section class="card question" aria-label="问助手">
    <form @submit.prevent="ask">
      <h2>问助手</h2>
      <el-input v-model="question" class="words" maxlength="200" aria-label="法规问题" placeholder="例如：企业到期不交罚款怎么办？" />
      <el-date-picker v-model="day" type="date" value-format="YYYY-MM-DD" aria-label="行为日期" placeholder="行为日期，不填按今天" />
      <el-button type="primary" native-type="submit" :disabled="!question.trim() || asking.busy.value">提问</el-button>
    </form>
    <p v-if="!answered" class="hint">只依据已导入的条文回答。问题会发给模型，请不要写举报人和保密案件的情况。</p>
    <AssistantProgress :asking="asking" />
    <div v-if="answered" class="pair">
      <div>
        <h3>回答</h3>
        <CheckedDraft :draft="answered.draft" :verbs="['采用并复制']" :take="take" @taken="copy" />
        <p v-if="taken" class="taken">{{ taken }}</p>
      </div>
      <section class="articles" aria-label="条文原文" tabindex="0">
        <h3>条文原文（{{ paperDate(answered.day) }}有效，{{ answered.articles.length }} 条）</h3>
        <p class="hint">由系统检索，不经模型改写。可能有遗漏，也可能有无关的。</p>
        <article v-for="(hit, at) in answered.articles" :key="at">
          <RouterLink :to="readPath(hit.law, hit.inForceFrom, hit.article.label)"><b>{{ plainText(hit.law) }} {{ hit.article.label }}</b></RouterLink>
          <ArticleWords :paragraphs="hit.article.paragraphs" />
        </article>
      </section>
    </div>
  </section>
</template>

<style scoped>
.question { display: flex; flex-direction: column; gap: var(--gap-2); }
form { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-2); } .words { flex: 1 1 260px; }
.pair { display: grid; grid-template-columns: repeat(auto-fit, minmax(280px, 1fr)); align-items: start; gap: var(--gap-6); }
h3 { margin: var(--gap-2) 0; }
.articles { max-height: 75vh; overflow: auto; }
article { margin-top: var(--gap-2); padding-top: var(--gap-2); border-top: 1px solid var(--line); }
.taken { margin-top: var(--gap-3); padding: var(--gap-3); background: var(--accent-soft); white-space: pre-wrap; }
</style>
