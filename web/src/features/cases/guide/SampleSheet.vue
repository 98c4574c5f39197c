<script setup lang="ts">
import { computed } from 'vue'
import { paperDate } from '@/ui/format'
import { piecesOf, type Sample } from './guide'

/** The sample decision. Each detail that the agency lacks is marked and links to its field. */
const props = defineProps<{ sample: Sample, /** Only the passages that speak of the agency. */ short?: boolean }>()
const lines = computed(() => props.sample.lines.filter((line, at) => !props.short || at === 0 || /缴纳罚款。|申请行政复议，/.test(line.text))
  .map(line => ({ ...line, text: props.short ? line.text.replace(/。.+/, '。') : line.text })))
const rows = computed(() => [
  { kind: 'title', text: props.sample.agency }, { kind: 'title', text: props.sample.title }, { kind: 'numbered', text: props.sample.number },
  ...lines.value,
  { kind: 'sign', text: props.sample.agency }, { kind: 'sign', text: paperDate(props.sample.day) },
].map(row => ({ kind: row.kind, pieces: piecesOf(row.text, props.sample.holes) })))
</script>

<template>
  <article class="sample" :class="{ short }" aria-label="处罚决定书样张">
    <p v-for="(row, at) in rows" :key="at" :class="row.kind">
      <template v-for="(piece, place) in row.pieces" :key="place">
        <RouterLink v-if="piece.path" :to="piece.path" class="hole" :title="`填写${piece.text}`">{{ piece.text }}</RouterLink>
        <template v-else>{{ piece.text }}</template>
      </template>
    </p>
  </article>
</template>

<style scoped>
.sample { padding: var(--gap-4) var(--gap-6); border: 1px solid var(--line); background: var(--surface); line-height: 1.9;
  font-family: "FangSong", "仿宋", "Noto Serif CJK SC", serif; overflow-wrap: anywhere; }
.short { padding: var(--gap-3) var(--gap-4); font-size: 13px; } .short .flush { margin-bottom: var(--gap-3); }
.title { font-size: 18px; font-weight: 600; line-height: 1.5; text-align: center; }
.numbered { margin-bottom: var(--gap-2); text-align: center; }
.body { text-indent: 2em; } .heading { font-weight: 600; text-indent: 2em; } .sign { text-align: right; }
.body + .sign { margin-top: var(--gap-3); }
.hole { margin: 0 2px; padding: 0 4px; border: 1px dashed var(--overdue); border-radius: var(--radius); background: #fbeeec; color: var(--overdue-text);
  font-family: var(--font); font-weight: 600; white-space: nowrap; }
</style>
