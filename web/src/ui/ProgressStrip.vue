<script setup lang="ts">
import { computed } from 'vue'
import { deadlineEnd } from './clock'
import { plainText, spanText, toMillis } from './format'
import { dueWord, momentWord, type Progress } from './progress'
import type { StateWord } from './tone'
import { useNow } from './useNow'

/** The steps of an entity in one row: those passed, the present state with who is awaited, and those still to come. */
const props = defineProps<{ progress: Progress, state: StateWord }>()
const MOST_PASSED = 4
const now = useNow()
// After several returns the first step and the latest say enough; the history has all.
const leftOut = computed(() => Math.max(0, props.progress.passed.length - MOST_PASSED))
const passed = computed(() => props.progress.passed.filter((_, at) => at === 0 || at > leftOut.value))
// An action that is awaited already stands in the present state.
const ahead = computed(() => props.progress.ahead.filter((stage, at) => at > 0 || props.progress.turns.every(turn => turn.act !== stage.act)))
const end = computed(() => props.progress.ahead.at(-1)?.state)
const isOpen = computed(() => props.progress.turns.length > 0 || end.value !== undefined)
const since = computed(() => props.progress.passed.at(-1)?.at)
</script>

<template>
  <ol class="progress card no-print" aria-label="办理进度">
    <li v-for="(stage, at) in passed" :key="at" class="passed">
      <div class="box"><b><i aria-hidden="true">✓</i> {{ stage.word }}</b><span>{{ plainText(stage.who) }}</span></div>
      <small>{{ momentWord(stage.at, now) }}{{ at === 0 && leftOut ? `，其后略 ${leftOut} 步` : '' }}</small>
    </li>
    <li class="present" :class="[isOpen ? 'open' : state.tone, { awaited: progress.turns.length }]" aria-current="step">
      <div class="box">
        <b>{{ state.word }}</b>
        <div v-if="progress.turns.length" class="turns">
          <p v-for="turn in progress.turns" :key="turn.step" :class="{ mine: turn.mine }">
            <span>{{ turn.optional ? '可以' : '' }}{{ turn.step }}</span><span>{{ plainText(turn.who) }}</span>
            <span>{{ !turn.dueAt ? '' : deadlineEnd(turn.dueAt) < now ? `应于${dueWord(turn.dueAt, now)}完成` : dueWord(turn.dueAt, now) }}</span>
          </p>
        </div>
      </div>
      <small v-if="since && isOpen">{{ now - toMillis(since) < 60_000 ? '刚刚开始' : `已持续 ${spanText(now - toMillis(since))}` }}</small>
      <small v-else>当前状态</small>
    </li>
    <li v-for="(stage, at) in ahead" :key="at" class="ahead">
      <div class="box"><b>{{ stage.word }}</b></div>
      <small v-if="at === ahead.length - 1">最后一步</small>
    </li>
    <li v-if="end && !ahead.length" class="ahead"><div class="box"><b>{{ end }}</b></div></li>
  </ol>
</template>

<style scoped>
.progress { display: flex; flex-wrap: wrap; gap: var(--gap-1); margin: 0 0 var(--gap-3); padding: var(--gap-3) var(--gap-3) var(--gap-2); list-style: none; }
li { display: grid; grid-template-rows: 1fr 22px; flex: 1 1 88px; text-align: center; }
.box { display: flex; flex-direction: column; align-items: center; justify-content: center; min-height: 56px; padding: 6px var(--gap-2); border-radius: 4px; }
small { padding-top: var(--gap-1); color: var(--ink-2); font-size: 12px; white-space: nowrap; }
.passed .box { background: var(--el-color-primary-light-8); }
.passed span { color: var(--ink-2); font-size: 12px; }
i { color: var(--accent); font-style: normal; }
.ahead .box { border: 1px dashed var(--paused); }
.present .box { flex-flow: row wrap; gap: var(--gap-1) var(--gap-4); background: var(--accent); color: var(--surface); }
.present.paused .box { background: var(--paused-text); } .present.bad .box { background: var(--overdue-text); }
.present b { font-size: 16px; }
.present small { color: var(--ink); font-weight: 600; }
.awaited { flex: 2 1 auto; }
.turns { display: table; border-left: 1px solid var(--el-color-primary-light-3); font-size: 13px; text-align: left; }
.turns p { display: table-row; } .turns span { display: table-cell; padding-left: var(--gap-4); } .turns span:empty { padding: 0; }
.mine { font-weight: 600; }
@media (max-width: 700px) { .turns { border: 0; } }
</style>
