<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import Icon from '../ui/Icon.vue'
import Screen from '../ui/Screen.vue'
import ArticleText from './ArticleText.vue'
import { handbook, notInForce, pathOf, trustWords } from './handbook'
import LawShelf from './LawShelf.vue'
import NoHandbook from './NoHandbook.vue'
import { amendmentOf, searchOf, type Hit } from './search'

/** Searches laws and limits by keyword or by article. `?q=` opens the page with that query. */
const [route, router] = [useRoute(), useRouter()]
const pageSize = 20
const query = ref('')
const shownCount = ref(pageSize)
watch(() => route.query.q, queryValue => { if (route.path === '/law') query.value = String(queryValue ?? '') }, { immediate: true })
watch(query, queryValue => {
  shownCount.value = pageSize
  void router.replace({ query: queryValue ? { q: queryValue } : {} })
})

// A user who came from a question needs a link back to it, because an app on the home screen has no back button.
const previousPath = (history.state as { back?: string | null } | null)?.back
const back = query.value && previousPath && !previousPath.startsWith('/law') ? previousPath : undefined

const search = computed(() => handbook.value && searchOf([...handbook.value.laws, ...handbook.value.standards], text => !notInForce(text), handbook.value))
const results = computed(() => query.value.trim() ? search.value?.(query.value.slice(0, 200)) : undefined)

/** An article is shown in full; a table shows only the lines that match. */
function linesOf({ article }: Hit) {
  const matchingLines = article.paragraphs.filter(line => results.value?.words.some(word => line.toLowerCase().includes(word)))
  return article.number === null && matchingLines.length ? matchingLines : article.paragraphs
}
</script>

<template>
  <Screen title="法规" :back="back">
    <template #aside><RouterLink to="/law/calculators" class="plain">计算器</RouterLink></template>
    <template #below>
      <div class="field ask">
        <input v-model="query" type="search" enterkeyhint="search" aria-label="查法规和限值" placeholder="输入问题，或“处罚法第42条”">
      </div>
    </template>
    <NoHandbook v-if="!handbook" />
    <LawShelf v-else-if="!results" :handbook="handbook" />
    <div v-else class="pad">
      <p v-if="results.absent.length" class="note">
        {{ results.how === 'cited' ? '' : '相关案由的处罚依据中，' }}手机中未收录{{ results.absent.join('、') }}。请核对名称和条号，或查阅官方文本。
      </p>
      <p v-else-if="!results.hits.length" class="note">已收录的条文和限值中未找到。未收录的法规无法检索，不代表没有规定。</p>
      <p v-else-if="results.how !== 'cited'" class="hint" role="status">
        {{ results.how === 'whole' ? `找到 ${results.hits.length} 条` : '未找到完全相符的条文，以下为部分相符的结果' }}
      </p>
      <article v-for="(hit, at) in results.hits.slice(0, shownCount)" :key="at" class="card">
        <RouterLink :to="{ path: pathOf(hit.text), query: { at: hit.text.articles.indexOf(hit.article) } }" class="line head">
          <h3>{{ hit.text.id }} {{ hit.article.label }}</h3><Icon name="next" />
        </RouterLink>
        <p v-if="notInForce(hit.text)" class="bad"><b>{{ notInForce(hit.text) }}</b></p>
        <p v-if="amendmentOf(hit)" class="bad"><b>该表已被修改单取代，现行限值见“{{ amendmentOf(hit)?.label }}”</b></p>
        <p v-if="hit.article.number === null" class="hint">{{ hit.text.title }}{{ hit.article.heading && `；${hit.article.heading}` }}</p>
        <p v-if="hit.causes" class="hint">案由：{{ hit.causes.slice(0, 3).join('；') }}{{ hit.causes.length > 3 ? '等' : '' }}</p>
        <ArticleText :paragraphs="linesOf(hit)" :words="results.words" />
        <p v-if="hit.text.trust === 'memory'" class="near">{{ trustWords.memory }}</p>
      </article>
      <button v-if="results.hits.length > shownCount" type="button" class="button" @click="shownCount += pageSize">查看更多</button>
    </div>
  </Screen>
</template>

<style scoped>
.ask { padding: 10px 16px; border-bottom: 1px solid var(--line); }
.head { min-height: 48px; margin-top: -8px; }
</style>
