<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import type { Schemas } from '@/api/served'
import { halfWidth, plainText } from '@/ui/format'
import ArticleWords from './ArticleWords.vue'

/** The articles of a law under their headings. Entering an article number or choosing a heading scrolls to it. */
const { articles, at = '' } = defineProps<{ articles: readonly Schemas['StatuteArticle'][], /** Label of the article to open at. */ at?: string }>()
const list = ref<HTMLElement>()
const typedNumber = ref('')
const shownIndex = ref(-1)
const headings = computed(() => articles.flatMap(({ heading }, place) => (heading && heading !== articles[place - 1]?.heading ? [{ heading, place }] : [])))
const notFoundText = ref('')

function scrollToArticle(place: number) {
  shownIndex.value = place
  requestAnimationFrame(() => list.value?.querySelectorAll('article')[place]?.scrollIntoView({ block: 'center' }))
}
function findArticle() {
  const wantedNumber = halfWidth(typedNumber.value).trim().replace(/^第|条$/g, '')
  const place = articles.findIndex(({ number, label }) => String(number) === wantedNumber || label.slice(1).replace(/条$/, '') === wantedNumber)
  notFoundText.value = place < 0 && wantedNumber ? '该文本中无此条' : ''
  if (place >= 0) scrollToArticle(place)
}
watch([list, () => at], () => { if (list.value && at) scrollToArticle(articles.findIndex(one => one.label === at)) })
</script>

<template>
  <div v-if="articles.length > 10" class="jump no-print">
    <el-input v-model="typedNumber" placeholder="输入条号后回车跳转" aria-label="跳转条号" class="number" @keydown.enter="findArticle" />
    <el-select v-if="headings.length > 1" placeholder="目录" aria-label="目录" filterable class="contents" @change="scrollToArticle">
      <el-option v-for="one in headings" :key="one.place" :value="one.place" :label="plainText(one.heading)" />
    </el-select>
    <span class="hint" role="status">{{ notFoundText }}</span>
  </div>
  <div ref="list">
    <template v-for="(article, place) in articles" :key="place">
      <h3 v-if="article.heading && article.heading !== articles[place - 1]?.heading">{{ plainText(article.heading) }}</h3>
      <article :class="{ shown: place === shownIndex }"><b>{{ article.label }}</b><ArticleWords :paragraphs="article.paragraphs" /></article>
    </template>
  </div>
</template>

<style scoped>
.jump {
  position: sticky; top: var(--band, 0); z-index: 2; display: flex; align-items: center; gap: var(--gap-2);
  padding: var(--gap-2) 0; background: var(--surface);
}
.number { width: 180px; }
.contents { width: 420px; max-width: 50%; }
h3 { margin-top: var(--gap-3); padding-top: var(--gap-3); border-top: 1px solid var(--line); color: var(--accent); }
article { padding: var(--gap-2); }
.shown { background: var(--accent-soft); }
</style>
