<script setup lang="ts">
import { computed, ref } from 'vue'
import DateTimeText from './DateTimeText.vue'
import FoldLine from './FoldLine.vue'
import { plainText, toMillis } from './format'
import type { TimeLineEntry } from './history'

/** Everything that happened, newest first: who, when, why, and its proof. The system's routine entries are folded, but printed. */
const props = defineProps<{ entries: readonly TimeLineEntry[] }>()
const newestFirst = computed(() => [...props.entries].sort((a, b) => toMillis(b.at) - toMillis(a.at)))
const routineCount = computed(() => props.entries.filter(entry => entry.routine).length)
const showsRoutine = ref(false)
</script>

<template>
  <p v-if="entries.length === 0" class="hint">暂无记录。</p>
  <ol v-else class="time-line">
    <li v-for="entry in newestFirst" :key="entry.id" :class="[entry.tone, { folded: entry.routine && !showsRoutine }]">
      <p class="what">{{ plainText(entry.title) }}</p>
      <p class="who"><DateTimeText :value="entry.at" /><template v-if="entry.who"> · {{ plainText(entry.who) }}</template></p>
      <p v-if="entry.reason" class="written small-text">{{ plainText(entry.reason) }}</p>
      <p v-if="entry.path || entry.proof" class="ways in-row-wide small-text">
        <RouterLink v-if="entry.path" :to="entry.path">查看</RouterLink>
        <a v-if="entry.proof" :href="entry.proof" title="存证日志中的位置与包含证明">存证</a>
      </p>
    </li>
  </ol>
  <FoldLine v-if="routineCount" v-model="showsRoutine">系统自动记录 {{ routineCount }} 条</FoldLine>
</template>

<style scoped>
.time-line { list-style: none; margin: 0; padding: 0 0 0 14px; border-left: 2px solid var(--line); }
li { position: relative; padding-bottom: var(--gap-3); break-inside: avoid; }
li::before {
  content: ''; position: absolute; left: -20px; top: 6px; width: 10px; height: 10px; border-radius: 50%;
  background: var(--surface); border: 2px solid var(--accent);
}
li.bad::before { border-color: var(--overdue); } li.near::before { border-color: var(--near); } li.paused::before { border-color: var(--paused); }
.what { font-weight: 600; text-wrap: pretty; }
.who { font-size: 12px; color: var(--ink-2); word-break: keep-all; overflow-wrap: anywhere; }
@media screen { .folded { display: none; } }
</style>
