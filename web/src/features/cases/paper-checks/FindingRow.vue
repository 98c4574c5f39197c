<script setup lang="ts">
import { ref } from 'vue'
import { monthAndDay, plainText } from '@/ui/format'
import { daysOf, stands, type Numbered } from './check'
import FindingNumber from './FindingNumber.vue'

/** One finding: the fault, the day count and legal text that support it, and the reviewer's assessment. */
defineProps<{ one: Numbered, chosen: boolean, busy: boolean }>()
const emit = defineEmits<{ choose: [], review: [confirmed: boolean | null], explain: [] }>()
const QUOTE_LIMIT = 70
const isExpanded = ref(false)

const formatDays = (days: string[], first: boolean) =>
  first ? monthAndDay(days[0]!) : `${[...new Set([days[0]!, days[days.length - 1]!])].map(day => Number(day.slice(8))).join(days.length > 2 ? '至' : '、')}日`
</script>

<template>
  <li :class="{ chosen, rejected: !stands(one) }" :data-finding="one.number">
    <FindingNumber :one="one" @click="emit('choose')" />
    <div class="said">
      <p><b>{{ one.finding.title }}</b> <span class="says">{{ plainText(one.finding.says) }}</span></p>
      <template v-if="stands(one)">
        <ol v-if="one.finding.days.length" class="days" aria-label="逐日计算">
          <li v-for="(run, at) in daysOf(one.finding.days)" :key="at" :class="{ counts: run.count, wrong: run.wrong }">
            {{ formatDays(run.days, at === 0) }} {{ run.count ? '①②③④⑤⑥⑦⑧⑨⑩'[run.count - 1] ?? run.count : '' }} {{ run.note }}
          </li>
        </ol>
        <p v-for="{ article, words } in one.finding.quotes" :key="article" class="law">
          <span class="article">{{ article }}</span>
          <template v-if="words">“{{ isExpanded || words.length <= QUOTE_LIMIT + 10 ? words : `${words.slice(0, QUOTE_LIMIT)}……` }}”</template>
          <RouterLink v-else to="/statutes" class="hint">原文尚未导入</RouterLink>
          <button v-if="words && !isExpanded && words.length > QUOTE_LIMIT + 10" type="button" class="as-link" @click="isExpanded = true">展开</button>
        </p>
      </template>
      <p v-if="one.review?.note" class="hint">{{ one.review.byName }}：{{ plainText(one.review.note) }}</p>
    </div>
    <div class="acts no-print">
      <template v-if="one.review">
        <b :title="one.review.byName">{{ one.review.confirmed ? '已确认' : '已排除' }}</b>
        <button type="button" class="as-link" :disabled="busy" @click="emit('explain')">说明</button>
        <button type="button" class="as-link" :disabled="busy" @click="emit('review', null)">撤回</button>
      </template>
      <template v-else>
        <el-button size="small" :disabled="busy" :aria-label="`确认问题 ${one.number}`" @click="emit('review', true)">确认</el-button>
        <el-button size="small" :disabled="busy" :aria-label="`排除问题 ${one.number}`" @click="emit('review', false)">排除</el-button>
      </template>
    </div>
  </li>
</template>

<style scoped>
[data-finding] { display: flex; gap: var(--gap-2); padding: var(--gap-3); border-top: 1px solid var(--line); }
.chosen { background: var(--accent-soft); }
.rejected .said b { color: var(--ink-3); text-decoration: line-through; }
.said { flex: 1; min-width: 0; overflow-wrap: anywhere; }
.says { margin-left: var(--gap-1); color: var(--ink-2); font-size: 13px; }
.law { margin-top: var(--gap-1); padding-left: var(--gap-2); border-left: 2px solid #cfd7d3; font-size: 12.5px; }
.article { margin-right: var(--gap-1); color: var(--accent); }
.days { display: flex; flex-wrap: wrap; gap: 3px; margin: var(--gap-1) 0 0; padding: 0; list-style: none; font-size: 12px; }
.days li { padding: 2px 8px; border-radius: 3px; color: var(--ink-2); background: #e9ecea; text-align: center; }
.days .counts { color: #265c94; background: #e3edf7; }
.days .wrong { color: var(--overdue-text); background: #f9e2de; font-weight: 600; }
.acts { display: flex; flex: none; align-items: baseline; align-self: flex-start; gap: var(--gap-2); font-size: 13px; }
.acts .el-button { margin: 0; }
@media (max-width: 600px) {
  [data-finding] { flex-wrap: wrap; }
  .acts { width: 100%; justify-content: flex-end; }
}
</style>
