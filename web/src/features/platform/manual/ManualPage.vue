<script setup lang="ts">
import { computed, onMounted, ref, shallowRef, watch } from 'vue'
import { useRoute } from 'vue-router'
import { get } from '@/api/client'
import { ManualText } from './ManualText'
import { pages as all } from './pages'
import { contents, elementsOf, pathOf, search, textOf, withoutLoggers } from './parts'

/** 帮助: the Chinese manual, with its contents and a search. */
const route = useRoute()
const name = computed(() => String(route.params.name ?? '').replace(/\.md$/, ''))
const pages = shallowRef(all)
void get('/api/public/place').then(({ noLoggers }) => { if (noLoggers) pages.value = withoutLoggers(all) }, () => {})
// A page omitted from the contents can still be opened by a link.
const page = computed(() => (name.value ? [...pages.value, ...all].find(one => one.name === name.value) : pages.value[0]))
const headings = computed(() => elementsOf(page.value?.parts ?? []).filter(part => part.tag === 'h2'))
const nextPage = computed(() => page.value && pages.value[pages.value.indexOf(page.value) + 1])
const query = ref('')
const hits = computed(() => search(pages.value, query.value))
const isSearching = computed(() => query.value.trim() !== '')

function updateTitleAndScroll() {
  if (isSearching.value) return
  document.title = `${page.value?.title ?? '页面不存在'} - 清鉴帮助`
  document.querySelector('.manual nav .here')?.scrollIntoView({ block: 'nearest' })
  const heading = route.hash ? document.getElementById(route.hash.slice(1)) : null
  if (heading && heading.tagName !== 'H1') heading.scrollIntoView()
  else scrollTo(0, 0)
}
onMounted(updateTitleAndScroll)
watch(() => route.fullPath, () => { query.value = '' })
watch([() => route.fullPath, isSearching], updateTitleAndScroll, { flush: 'post' })
</script>

<template>
  <div class="manual">
    <header class="no-print">
      <RouterLink :to="pathOf(contents)" class="logo"><img src="/qingjian.svg" alt="" width="24" height="24">清鉴帮助</RouterLink>
      <el-input v-model="query" type="search" aria-label="搜索手册" placeholder="搜索手册，例如：备份" />
      <a href="/">进入系统</a>
    </header>
    <nav class="no-print" aria-label="目录">
      <template v-for="one in pages" :key="one.name">
        <RouterLink :to="pathOf(one.name)" :class="{ here: one === page }" @click="query = ''">{{ one.title }}</RouterLink>
        <RouterLink v-for="heading in one === page ? headings : []" :key="heading.id" :to="pathOf(one.name, heading.id)" class="section" @click="query = ''">
          {{ textOf(heading.parts) }}
        </RouterLink>
      </template>
    </nav>
    <main v-if="isSearching" class="card">
      <h1 role="status">{{ hits.length ? `找到 ${hits.length} 处` : '手册中未找到' }}</h1>
      <p v-if="!hits.length" class="hint">请使用较短的关键词，例如页面上的按钮名称。</p>
      <div v-for="hit in hits" :key="hit.path" class="hit gap-above">
        <RouterLink :to="hit.path" @click="query = ''">{{ hit.page }}<template v-if="hit.heading !== hit.page"> › {{ hit.heading }}</template></RouterLink>
        <p class="muted">{{ hit.before }}<mark>{{ hit.found }}</mark>{{ hit.after }}</p>
      </div>
    </main>
    <main v-else-if="page" class="card">
      <article><ManualText :page="page" /></article>
      <RouterLink v-if="nextPage" :to="pathOf(nextPage.name)" class="next no-print">下一篇：{{ nextPage.title }}</RouterLink>
    </main>
    <main v-else class="card"><h1>手册中无此页</h1><p class="hint">请从目录中选择，或在上方搜索。</p></main>
  </div>
</template>

<style scoped>
.manual {
  display: grid; grid-template-columns: 230px minmax(0, 1fr); gap: var(--gap-4); align-items: start;
  max-width: 1160px; margin: 0 auto; padding: 0 var(--gap-4) var(--gap-6);
}
header {
  grid-column: 1 / -1; position: sticky; top: 0; z-index: 1; display: flex; align-items: center; justify-content: space-between;
  height: 56px; background: var(--page); white-space: nowrap;
}
header .el-input { max-width: 420px; margin: 0 var(--gap-3); }
.logo { display: flex; align-items: center; color: var(--ink); font-size: 18px; font-weight: 600; } .logo img { margin-right: var(--gap-2); }
nav { position: sticky; top: 72px; max-height: calc(100vh - 88px); overflow: auto; }
nav a { display: block; padding: 6px var(--gap-3); border-radius: var(--radius); color: var(--ink); }
nav .here { scroll-margin-bottom: 240px; background: var(--accent-soft); color: var(--accent); font-weight: 600; }
nav .section { padding: 3px var(--gap-3) 3px var(--gap-6); color: var(--ink-2); font-size: 13px; }
main.card { padding: var(--gap-6) 32px; font-size: 15px; line-height: 1.75; overflow-wrap: anywhere; }
.hit a { font-weight: 600; }
.next { display: block; margin-top: var(--gap-6); padding-top: var(--gap-3); border-top: 1px solid var(--line); }
article :deep(h1) { margin-bottom: var(--gap-3); font-size: 24px; }
article :deep(h2), article :deep(h3) { margin: var(--gap-6) 0 var(--gap-2); scroll-margin-top: 64px; font-size: 18px; }
article :deep(h3) { font-size: 16px; }
article :deep(p), article :deep(ol), article :deep(ul), article :deep(table) { margin: var(--gap-2) 0; }
article :deep(a) { text-decoration: underline; }
article :deep(th), article :deep(td) { min-width: 5.5em; padding: 6px 10px; border: 1px solid var(--line); font-size: 14px; text-align: left; }
article :deep(th) { background: var(--page); }
article :deep(table) { display: block; overflow-x: auto; }
article :deep(code), article :deep(pre) { padding: 1px 4px; background: var(--page); font-family: var(--mono); font-size: 13px; }
article :deep(pre) { padding: var(--gap-3); white-space: pre-wrap; }
article :deep(blockquote) { margin: var(--gap-3) 0; padding: 1px var(--gap-3); border-left: 3px solid var(--near); background: #fdf6e3; }
article :deep(img) { max-width: 100%; height: auto; border: 1px solid var(--line); }
@media (max-width: 800px), print {
  .manual { grid-template-columns: minmax(0, 1fr); }
  nav { position: static; max-height: none; order: 1; }
  main.card { padding: var(--gap-4); }
}
</style>
