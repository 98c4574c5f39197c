<script setup lang="ts">
import { computed } from 'vue'
import { get } from '@/api/client'
import { words } from '@/api/words'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'

/** The causes, deadlines, papers and open cases that rest on a law, on a repeal or suspension, or on the articles that an imported text changes. */
const { of } = defineProps<{ of: { law: string } | { change: string } | { text: string } }>()
const load = useLoad(() => get('/api/statutes/impact', of))
const isEmpty = computed(() => {
  const impact = load.data.value
  return !!impact && !(impact.causes.length + impact.deadlines.length + impact.papers.length + impact.caseCount)
})
const OPEN_UP_TO = 12
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <section v-if="!('text' in of) || data.changes.length" class="gap-around" aria-label="影响范围">
        <h3>影响范围</h3>
        <p v-for="one in data.changes" :key="one">{{ plainText(one) }}。</p>
        <p v-if="isEmpty" class="hint">未发现以此为依据的案由、期限、文书和在办案件。{{ 'change' in of ? '请核对法规名称是否正确。' : '' }}</p>
        <details v-if="data.causes.length" :open="data.causes.length <= OPEN_UP_TO">
          <summary>案由 {{ data.causes.length }} 个</summary>
          <p class="hint">废止或修改生效后，须先更新案由，才能据以处罚；暂停期间不能据以处罚。</p>
          <p v-for="one in data.causes" :key="one.code" class="line">
            <RouterLink :to="`/causes/${one.code}`">{{ one.code }} {{ plainText(one.name) }}</RouterLink>
            <StateTag v-if="one.outdated" word="待更新" tone="near" />
            <span class="hint at-end">{{ plainText(one.cited) }}</span>
          </p>
        </details>
        <details v-if="data.caseCount" :open="data.caseCount <= OPEN_UP_TO">
          <summary>在办案件 {{ data.caseCount }} 件{{ data.caseCount > data.cases.length ? `，列出最早的 ${data.cases.length} 件` : '' }}</summary>
          <p class="hint">处罚依据有变化时，尚未决定的案件须重新选定依据；已作出的决定不变，请自行复核。</p>
          <p v-for="one in data.cases" :key="one.id" class="line">
            <RouterLink :to="`/cases/${one.id}`">{{ plainText(one.title) }}</RouterLink>
            <StateTag v-bind="words.CaseState[one.state]" />
            <span class="hint at-end">{{ plainText(one.through) }}</span>
          </p>
        </details>
        <details v-if="data.deadlines.length" :open="data.deadlines.length <= OPEN_UP_TO">
          <summary>期限 {{ data.deadlines.length }} 种</summary>
          <p class="hint">系统仍按原规定计算这些期限，请对照新规定掌握。</p>
          <p v-for="one in data.deadlines" :key="one.name" class="line">
            <span>{{ one.name }}（{{ one.limit }}）</span>
            <StateTag v-if="one.running" :word="`${one.running} 项计时中`" tone="blue" />
            <span class="hint at-end">{{ one.source }}</span>
          </p>
        </details>
        <details v-if="data.papers.length" open>
          <summary>文书 {{ data.papers.length }} 种</summary>
          <p>{{ data.papers.join('、') }}</p>
        </details>
      </section>
    </template>
  </LoadState>
</template>

<style scoped>
summary { padding: var(--gap-2) 0; font-weight: 600; }
.line { display: flex; flex-wrap: wrap; align-items: center; gap: 0 var(--gap-2); padding: 6px 0; border-top: 1px solid var(--line); }
</style>
