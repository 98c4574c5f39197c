<script setup lang="ts">
import { useTimeoutFn } from '@vueuse/core'
import { ref, watch } from 'vue'
import { get } from '@/api/client'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import ArticleWords from './ArticleWords.vue'
import { daysText, readPath } from './versions'

/** The articles that match the search words or a citation, best match first. */
const { query } = defineProps<{ query: string }>()
const pageSize = 10
const shownCount = ref(pageSize)
const load = useLoad(() => get('/api/statutes/search', { q: query }))
const delayedSearch = useTimeoutFn(() => { shownCount.value = pageSize; void load.reload() }, 300, { immediate: false })
watch(() => query, () => delayedSearch.start())
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <section class="card" aria-label="检索结果">
        <p v-if="data.absent.length" class="stressed caution gap-below">{{ plainText(data.absent.join('、')) }}：法规库未收录原文。请核对条号，或请法制审核导入。</p>
        <p class="hint" role="status">
          <template v-if="!data.hits.length">已收录的条文中未找到。未导入的法规无法检索，不代表没有规定。</template>
          <template v-else-if="data.partly">未找到完全相符的条文，以下为部分相符的结果。</template>
          <template v-else>找到 {{ data.total }} 条{{ data.total > data.hits.length ? `，列出最相符的 ${data.hits.length} 条` : '' }}，现行的在前。</template>
        </p>
        <article v-for="(hit, at) in data.hits.slice(0, shownCount)" :key="at">
          <h3 class="in-row">
            <RouterLink :to="readPath(hit.law, hit.inForceFrom, hit.article.label)">{{ plainText(hit.law) }} {{ hit.article.label }}</RouterLink>
            <StateTag v-if="!hit.holds" :word="`非现行：${daysText(hit)}`" tone="paused" />
          </h3>
          <p v-if="hit.causes.length" class="hint">案由：{{ plainText(hit.causes.slice(0, 4).join('；')) }}{{ hit.causes.length > 4 ? '等' : '' }}</p>
          <ArticleWords :paragraphs="hit.article.paragraphs" :words="data.words" />
        </article>
        <el-button v-if="data.hits.length > shownCount" @click="shownCount += pageSize">查看更多</el-button>
      </section>
    </template>
  </LoadState>
</template>

<style scoped>
article { margin-top: var(--gap-3); padding: var(--gap-3) 0 var(--gap-2); border-top: 1px solid var(--line); }
</style>
