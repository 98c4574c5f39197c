<script setup lang="ts">
import { useEventListener, useTimeoutFn } from '@vueuse/core'
import { computed, ref, shallowRef, watch } from 'vue'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { marked } from '@/ui/marked'
import StateTag from '@/ui/StateTag.vue'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import { tierName, type Basis, type Place, type Reading, type Use } from './cause'

type Article = Schemas['ReadCitedArticle'] & { roles: string[] }

/** The articles that the chosen basis cites, with each tier's words highlighted, or the articles that a search finds. Selected text can fill the form. */
const props = defineProps<{ basis: Basis, chosen: Place, reading: Reading, editing: boolean }>()
const emit = defineEmits<{ use: [use: Use, words: string, cited: string] }>()

const basisReading = computed(() => props.reading.bases[props.chosen.basis])
const roles = { 违反的条款: ['duty'], 处罚依据: ['penalty', 'fine', 'persons', 'further'], 移送拘留: ['detention'] }
const cited = computed(() => Object.entries(roles).map(([role, fields]) => {
  const basisChecks = props.reading.checks.filter(one => one.basis === props.chosen.basis && fields.includes(one.field) && /第\d+[条款项]$/.test(one.cited))
  return [role, [...new Set(basisChecks.map(one => one.cited))].join('；')] as const
}).filter(([, cite]) => cite))

const query = ref('')
const searchResult = shallowRef<Schemas['SearchStatutesFound']>()
const mostHits = 6
const load = useLoad(async () => {
  const [day, q] = [basisReading.value?.day, query.value.trim()]
  searchResult.value = q ? await get('/api/statutes/search', { q, day }) : undefined
  const hits = searchResult.value?.hits.filter(hit => hit.holds && hit.article.number && !hit.article.label.includes('之')).slice(0, mostHits)
  const requests = hits ? hits.map(hit => ['', `${hit.law}第${hit.article.number}条`] as const) : cited.value
  const answers = await Promise.all(requests.map(([, cite]) => get('/api/statutes/words', { cite, day })))
  const articles: Article[] = []
  answers.forEach((answer, at) => answer.articles.forEach(one => {
    const existing = articles.find(other => other.law === one.law && other.number === one.number)
    existing?.roles.push(requests[at]![0])
    existing?.lines.forEach((line, place) => { line.cited ||= one.lines[place]?.cited ?? false })
    if (!existing) articles.push({ ...one, roles: [requests[at]![0]].filter(Boolean) })
  }))
  return articles
})
const delayedLoad = useTimeoutFn(() => void load.reload(), 250, { immediate: false })
watch(() => JSON.stringify([cited.value, basisReading.value?.day, query.value]), () => delayedLoad.start())

const highlights = computed(() => (basisReading.value?.tiers ?? []).flatMap((tier, at) => [
  ...tier.lit.map(text => ({ text, tag: tierName(at).slice(1), hot: at === props.chosen.tier })),
  ...tier.personsLit.map(text => ({ text, tag: '责任人', hot: false })),
]))
const penaltyNames = computed(() => props.basis.tiers.flatMap(tier => tier.further).flatMap(one => one.kinds).map(kind => kind.replace(/^责令/, '')))
function splitLine(line: Schemas['ReadCitedLine']) {
  const markWords = searchResult.value?.words ?? (line.cited ? [...highlights.value.map(one => one.text), ...penaltyNames.value] : [])
  return marked(line.text, markWords).map(piece => {
    const tiers = piece.hit ? highlights.value.filter(one => one.text === piece.text) : []
    return { ...piece, tags: [...new Set(tiers.map(one => one.tag))], hot: tiers.some(one => one.hot) }
  })
}
const citationOf = (article: Article, line: Schemas['ReadCitedLine']) =>
  `${article.law}第${article.number}条${article.lines.some(one => one.paragraph > 1) ? `第${line.paragraph}款` : ''}${line.item ? `第${line.item}项` : ''}`

const pane = ref<HTMLElement>()
// Scrolls the chosen tier's words into view without scrolling the page itself.
watch(() => props.chosen.tier, () => {
  const [list, hot] = [pane.value?.querySelector('.articles'), pane.value?.querySelector('mark.hot')]
  if (list && hot) list.scrollTop += hot.getBoundingClientRect().top - list.getBoundingClientRect().top - list.clientHeight / 2
}, { flush: 'post' })

const selected = ref<{ words: string, cited: string }>()
function readSelection() {
  const selection = window.getSelection()
  if (!selection?.rangeCount || selection.isCollapsed) return
  const range = selection.getRangeAt(0)
  const line = range.startContainer.parentElement?.closest<HTMLElement>('[data-cited]')
  if (line && pane.value?.contains(line)) selected.value = { words: range.toString().trim(), cited: line.dataset.cited! }
}
useEventListener(document, 'selectionchange', readSelection)

const uses = computed<[Use, string][]>(() => [
  ['tier', tierName(props.chosen.tier)], ['newTier', '新的一档'], ['further', '其他处罚'], ['persons', '责任人罚款'], ['duty', '违反的条款'], ['penalty', '处罚依据'],
])
function applySelection(use: Use) {
  if (selected.value) emit('use', use, selected.value.words, selected.value.cited)
  selected.value = undefined
  window.getSelection()?.removeAllRanges()
}
</script>

<template>
  <section ref="pane" class="card pane" aria-label="法规原文">
    <header>
      <h2>{{ searchResult || !basis.penalty ? '法规原文' : plainText(basisReading?.law ?? '') }}</h2>
      <RouterLink to="/statutes">法规全文 ›</RouterLink>
      <el-input v-model="query" clearable placeholder="在已导入的法规中查找词语或条号" aria-label="查找条文" />
    </header>
    <div class="articles" tabindex="0">
      <p v-if="load.problem.value" class="note">{{ load.problem.value.detail || load.problem.value.title }}</p>
      <p v-else-if="searchResult" class="note hint" role="status">
        {{ load.data.value?.length ? `列出最相符的 ${load.data.value.length} 条。` : '已收录的条文中未找到。未导入的法规无法检索，不代表没有规定。' }}
      </p>
      <p v-else-if="!cited.length" class="note hint">填写处罚依据后，在此显示原文；也可先找到条文，选中文字填入右侧。</p>
      <article v-for="article in load.data.value" :key="`${article.law}${article.number}`">
        <h3>
          <span>{{ article.law === basisReading?.law ? '' : `${plainText(article.law)} ` }}{{ article.label }}</span>
          <StateTag v-for="role in article.roles" :key="role" :word="role" tone="accent" />
        </h3>
        <p v-if="article.note" class="caution">{{ plainText(article.note) }}</p>
        <p v-for="(line, at) in article.lines" :key="at" :class="{ other: !line.cited }" :data-cited="citationOf(article, line)">
          <template v-for="(piece, place) in splitLine(line)" :key="place">
            <mark v-if="piece.hit" :class="{ hot: piece.hot }" :data-tags="piece.tags.join(' ') || undefined">{{ plainText(piece.text) }}</mark>
            <template v-else>{{ plainText(piece.text) }}</template>
          </template>
        </p>
      </article>
    </div>
    <footer v-if="editing">
      <template v-if="selected">
        <p class="hint">将选中的“{{ plainText(selected.words.length > 24 ? `${selected.words.slice(0, 24)}…` : selected.words) }}”用作</p>
        <button v-for="[use, word] in uses" :key="use" type="button" class="as-link" @click="applySelection(use)">{{ word }}</button>
      </template>
      <p v-else class="hint">选中条文中的文字，可填为档次、其他处罚或条款。</p>
    </footer>
  </section>
</template>

<style scoped>
.pane { position: sticky; top: 79px; display: flex; flex-direction: column; max-height: calc(100vh - 196px); padding: 0; }
header { display: grid; grid-template-columns: minmax(0, 1fr) auto; align-items: baseline; gap: var(--gap-2); padding: var(--gap-3) var(--gap-4); }
header > :last-child { grid-column: 1 / -1; }
.articles { flex: 1; min-height: 0; overflow-y: auto; }
.note { padding: 0 var(--gap-4) var(--gap-3); }
article { padding: var(--gap-3) var(--gap-4); border-top: 1px solid var(--line); }
h3 { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-1); }
h3 > span:first-child { flex: 1; }
article p { margin-top: 6px; line-height: 1.7; }
.other { color: var(--ink-3); }
mark { background: #dcebe5; color: var(--ink); }
mark.hot { background: #fbe7b0; }
mark[data-tags]::after {
  content: attr(data-tags); margin: 0 2px; padding: 0 4px; border-radius: 3px; background: var(--accent); color: #fff; font-size: 12px; white-space: nowrap;
}
footer { display: flex; flex-wrap: wrap; gap: var(--gap-1) var(--gap-3); padding: var(--gap-2) var(--gap-4); border-top: 1px solid var(--line); }
footer p { width: 100%; }
@media (max-width: 1100px) { .pane { position: static; } }
</style>
