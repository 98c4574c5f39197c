<script setup lang="ts">
import { plainText } from '@/ui/format'

/** One line of a card. Its link follows `path` or calls `open`, and `action` is a button beside it. */
export interface CardLine {
  lead: string, about?: string, word?: string, path?: string, open?: () => void, action?: { word: string, disabled?: boolean, run: () => unknown }
}

/** A card beside 我的待办. It is shown only when it has something to say. */
defineProps<{ title: string, hint?: string, lines?: readonly CardLine[], to?: string, fault?: string }>()
</script>

<template>
  <section v-if="!lines || lines.length || fault" :aria-label="title">
    <header><h2>{{ title }}</h2><span class="hint">{{ hint }}</span><RouterLink v-if="to" :to="to" :aria-label="`全部${title}`">全部 ›</RouterLink></header>
    <p v-if="fault" class="line" role="alert">未能读取：{{ fault }}</p>
    <div class="lines">
      <div v-for="({ lead, about = '', word = '查看', path, open, action }, at) in lines" :key="at" class="line">
        <p :title="plainText(`${lead} ${about}`)"><b>{{ plainText(lead) }}</b><small>{{ plainText(about) }}</small></p>
        <button v-if="action" type="button" class="as-link" :disabled="action.disabled" @click="action.run">{{ action.word }}</button>
        <RouterLink v-if="path" :to="path">{{ word }}</RouterLink>
        <button v-else type="button" class="as-link" @click="open">{{ word }}</button>
      </div>
    </div>
    <slot />
  </section>
</template>

<style scoped>
section { background: var(--surface); border: 1px solid var(--line); border-radius: var(--radius); font-size: 13px; }
header, .line { display: flex; align-items: center; gap: var(--gap-2); padding: 10px 14px; white-space: nowrap; }
h2 { font-size: 15px; } .lines { max-height: 300px; overflow-y: auto; } .line { border-top: 1px solid var(--line); }
p, .hint { flex: 1; min-width: 0; } b, small, .hint { display: block; overflow: hidden; text-overflow: ellipsis; }
small { color: var(--ink-2); font-size: 12px; } button:disabled { color: var(--ink-2); cursor: default; text-decoration: none; }
</style>
