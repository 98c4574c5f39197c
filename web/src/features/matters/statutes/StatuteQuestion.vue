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

/** Asks the assistant a question of law. Shows the checked answer beside the articles from the program's own statute texts. */
const [question, day, adoptedText] = [ref(''), ref<string>(), ref('')]
const assistant = useAssistant()
const reply = shallowRef<Schemas['AskOfLawAnswered']>()

async function askQuestion() {
  reply.value = undefined
  adoptedText.value = ''
  reply.value = await assistant.ask('/api/statutes/ask', { question: question.value, day: day.value || null })
}
const adoptDraft = (request: Schemas['TakeDraftRequest']) => call('POST', '/api/statutes/take-draft', request)
function copyAnswer(text: string) {
  adoptedText.value = text
  void copyText(text, '已复制')
}
</script>

<template>
  <section class="card in-column-close" aria-label="问助手">
    <form class="in-row" @submit.prevent="askQuestion">
      <h2>问助手</h2>
      <el-input v-model="question" class="words" maxlength="200" aria-label="法规问题" placeholder="例如：企业到期不交罚款怎么办？" />
      <el-date-picker v-model="day" type="date" value-format="YYYY-MM-DD" aria-label="行为日期" placeholder="行为日期，默认为今天" />
      <el-button type="primary" native-type="submit" :disabled="!question.trim() || assistant.busy.value">提问</el-button>
    </form>
    <p v-if="!reply" class="hint">仅依据已导入的条文回答。问题将发送给模型，请勿填写举报人和保密案件的情况。</p>
    <AssistantProgress :asking="assistant" />
    <div v-if="reply" class="pair">
      <div>
        <h3 class="gap-around">回答</h3>
        <CheckedDraft :draft="reply.draft" :verbs="['采用并复制']" :take="adoptDraft" @taken="copyAnswer" />
        <p v-if="adoptedText" class="taken">{{ adoptedText }}</p>
      </div>
      <section class="articles" aria-label="条文原文" tabindex="0">
        <h3 class="gap-around">条文原文（{{ paperDate(reply.day) }}有效，{{ reply.articles.length }} 条）</h3>
        <p class="hint">由系统检索，不经模型改写。可能有遗漏，也可能包含无关条文。</p>
        <article v-for="(hit, at) in reply.articles" :key="at">
          <RouterLink :to="readPath(hit.law, hit.inForceFrom, hit.article.label)"><b>{{ plainText(hit.law) }} {{ hit.article.label }}</b></RouterLink>
          <ArticleWords :paragraphs="hit.article.paragraphs" />
        </article>
      </section>
    </div>
  </section>
</template>

<style scoped>
.words { flex: 1 1 260px; }
.pair { display: grid; grid-template-columns: repeat(auto-fit, minmax(280px, 1fr)); align-items: start; gap: var(--gap-6); }
.articles { max-height: 75vh; overflow: auto; }
article { margin-top: var(--gap-2); padding-top: var(--gap-2); border-top: 1px solid var(--line); }
.taken { margin-top: var(--gap-3); padding: var(--gap-3); background: var(--accent-soft); white-space: pre-wrap; }
</style>
