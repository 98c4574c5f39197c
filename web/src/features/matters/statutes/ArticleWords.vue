<script setup lang="ts">
import { computed } from 'vue'
import { marked } from '@/ui/marked'
import { plainText } from '@/ui/format'

/** The paragraphs of one article, numbered as in a citation, with the search words highlighted. */
const { paragraphs, words = [] } = defineProps<{ paragraphs: readonly string[], words?: readonly string[] }>()
const lines = computed(() => {
  let [count, inItems] = [0, false]
  const all = paragraphs.map(text => {
    inItems = count > 0 && (/^[（(][一二三四五六七八九十]+[）)]/.test(text) || (inItems && /^(?:\d{1,2}[.．、](?!\d)|[（(]\d{1,2}[）)])/.test(text)))
    return { text: plainText(text), number: inItems ? 0 : ++count }
  })
  return all.map(line => ({ ...line, label: line.number && count > 1 ? `第${line.number}款` : '' }))
})
</script>

<template>
  <p v-for="(line, at) in lines" :key="at" :class="{ item: !line.number }">
    <small>{{ line.label }}</small>
    <span>
      <template v-for="(piece, place) in marked(line.text, words)" :key="place">
        <mark v-if="piece.hit">{{ piece.text }}</mark><template v-else>{{ piece.text }}</template>
      </template>
    </span>
  </p>
</template>

<style scoped>
p { display: grid; grid-template-columns: 44px minmax(0, 1fr); align-items: baseline; margin: 2px 0; line-height: 1.75; overflow-wrap: anywhere; }
small { color: var(--ink-3); }
.item > span { padding-left: var(--gap-3); }
mark { background: #ffe08a; color: var(--ink); }
</style>
