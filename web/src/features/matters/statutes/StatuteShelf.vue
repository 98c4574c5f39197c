<script setup lang="ts">
import { ref, watch } from 'vue'
import { get } from '@/api/client'
import PageTitle from '@/frame/PageTitle.vue'
import { useSession } from '@/frame/session'
import { usePage } from '@/frame/usePage'
import { useAssistantOn } from '@/ui/assistant/useAssistant'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { numberText, plainText } from '@/ui/format'
import CauseDifferences from './CauseDifferences.vue'
import StatuteQuestion from './StatuteQuestion.vue'
import StatuteSearch from './StatuteSearch.vue'
import StatuteUpload from './StatuteUpload.vue'
import { daysText, readPath } from './versions'

/** 法规全文: search and read the stored statutes, see which are missing or disagree with the catalogue, and import more. `?q=` opens the page with that search. */
const [session, { route }] = [useSession(), usePage()]
const assistantOn = useAssistantOn()
const query = ref('')
watch(() => route.query.q, urlQuery => { if (urlQuery) query.value = String(urlQuery) }, { immediate: true })
const load = useLoad(() => get('/api/statutes'))
useLive(['statute-texts', 'statute-changes'], () => void load.reload())
</script>

<template>
  <div class="shelf">
    <header class="card">
      <PageTitle />
      <el-input v-model="query" size="large" clearable maxlength="200" aria-label="检索法规" placeholder="关键词、俗称或条号，例如：未批先建、危废 标志、法典第1178条" />
    </header>
    <StatuteQuestion v-if="assistantOn" v-show="!query.trim()" />
    <StatuteSearch v-if="query.trim()" :query="query" />
    <div v-show="!query.trim()">
      <LoadState :load="load">
        <template #default="{ data }">
          <div class="shelf">
            <section v-if="session.may('confirmRules') || data.waiting" class="card" aria-label="导入">
              <div class="head in-row-wide gap-below">
                <h2>导入</h2>
                <RouterLink v-if="data.waiting" to="/statute-texts?state=drafted"><b>{{ data.waiting }} 份在等待核对 ›</b></RouterLink>
                <RouterLink to="/statute-texts">导入记录：更正、撤回 ›</RouterLink>
                <RouterLink to="/statute-changes">废止与暂停 ›</RouterLink>
              </div>
              <template v-if="session.may('confirmRules')">
                <p v-if="data.refused" class="hint">{{ data.refused }}</p>
                <StatuteUpload v-else :largest="data.largestFile" />
              </template>
            </section>
            <div class="pair">
              <section class="card" aria-label="已有的法规">
                <h2>已有的法规（{{ data.laws.length }}）</h2>
                <ul>
                  <li v-for="law in data.laws" :key="law.name + law.inForceFrom">
                    <RouterLink :to="readPath(law.name, law.inForceFrom)">{{ plainText(law.name) }}</RouterLink>
                    <span class="hint">{{ law.whole ? '全文' : '节选' }} {{ law.articles }} 条 · {{ daysText(law) }}</span>
                  </li>
                </ul>
              </section>
              <section v-if="data.check.missing.length" class="card" aria-label="缺少原文的法规">
                <h2>案由库引用但缺少原文的法规（{{ data.check.missing.length }}）</h2>
                <p class="hint">导入前，文书仅列条款号，不引用原文。</p>
                <ul>
                  <li v-for="law in data.check.missing" :key="law.name">
                    <span>{{ plainText(law.title) }}</span>
                    <span class="hint">{{ law.repealed ? '仅适用于此前的行为 · ' : '' }}{{ law.causes }} 个案由</span>
                  </li>
                </ul>
              </section>
            </div>
            <section class="card" aria-label="案由库与原文的核对">
              <div class="head in-row-wide gap-below">
                <h2>案由库与原文的核对</h2>
                <StateTag :word="`一致 ${numberText(data.check.agreeing)} 处`" tone="good" />
                <StateTag :word="`不一致 ${data.check.differences.length} 处`" :tone="data.check.differences.length ? 'bad' : 'paused'" />
                <StateTag :word="`缺原文，未核对 ${numberText(data.check.unchecked)} 处`" :tone="data.check.unchecked ? 'near' : 'paused'" />
              </div>
              <p class="hint">核对范围：所引的条、款、项是否存在，罚款幅度是否写在所引的款中。适用条件和其他处罚仍须由法制审核对照原文。</p>
              <CauseDifferences v-if="data.check.differences.length" :differences="data.check.differences" />
              <details v-if="data.check.uncovered.length">
                <summary class="gap-above">有 {{ data.check.uncovered.length }} 处罚则暂无案由（其中可能有其他部门的职责）</summary>
                <p>{{ plainText(data.check.uncovered.join('、')) }}</p>
              </details>
            </section>
          </div>
        </template>
      </LoadState>
    </div>
  </div>
</template>

<style scoped>
.shelf { display: flex; flex-direction: column; gap: var(--gap-3); max-width: 1180px; }
h1 { margin-bottom: var(--gap-2); }
.head h2 { margin-right: auto; }
.pair { display: grid; grid-template-columns: repeat(auto-fit, minmax(340px, 1fr)); align-items: start; gap: var(--gap-3); }
ul { margin: var(--gap-2) 0 0; padding: 0; list-style: none; }
li { display: flex; flex-wrap: wrap; justify-content: space-between; gap: 0 var(--gap-2); padding: 6px 0; border-top: 1px solid var(--line); }
</style>
