<script setup lang="ts">
import StateTag from '@/ui/StateTag.vue'
import { fullText, plainText } from '@/ui/format'
import { conversationWords, type ConversationRow } from './conversation'

/** The messages exchanged between the platform and a logger, step by step. */
defineProps<{ row: ConversationRow }>()
</script>

<template>
  <article class="talk" aria-live="polite">
    <header>
      <strong>{{ row.title }}</strong> <StateTag v-bind="conversationWords[row.state]" />
      {{ ' ' }}<span class="quiet">
        {{ row.askedBy }} {{ fullText(row.askedAt) }}
      </span>
    </header>
    <p v-if="row.outcome" class="outcome">{{ row.outcome }}</p>
    <ol class="in-column-close unmarked">
      <li v-for="(step, index) in row.steps" :key="index" :class="{ down: step.down }">
        <span class="who">{{ step.down ? '平台 →' : '← 数采仪' }}</span>
        <span class="at">{{ fullText(step.at).slice(11) }}</span>
        <span>{{ step.note }}<code v-if="step.frame">{{ plainText(step.frame) }}</code></span>
      </li>
    </ol>
  </article>
</template>

<style scoped>
.talk { margin-top: var(--gap-3); padding-top: var(--gap-3); border-top: 1px solid var(--line); }
.outcome { margin: var(--gap-2) 0; font-weight: 600; }
li { display: grid; grid-template-columns: 84px 72px 1fr; gap: 8px; align-items: start; }
.who { color: var(--accent); } .down .who { color: var(--ink-2); }
.at { color: var(--ink-3); font-variant-numeric: tabular-nums; }
code { display: block; color: var(--ink-2); overflow-wrap: anywhere; font-size: 12px; }
.quiet { color: var(--ink-3); }
</style>
