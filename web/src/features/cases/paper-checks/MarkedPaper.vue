<script setup lang="ts">
import { computed } from 'vue'
import { plainText } from '@/ui/format'
import { paragraphsOf, stands, type Numbered } from './check'
import FindingNumber from './FindingNumber.vue'

/** The original text, laid out like a paper. Each finding is marked at its words or at the place where something is missing. */
const props = defineProps<{ text: string, findings: Numbered[], chosen?: number }>()
const emit = defineEmits<{ choose: [number: number] }>()

const paragraphs = computed(() => paragraphsOf(props.text, props.findings.filter(stands)).map((pieces, at, all) => {
  const words = pieces.map(piece => piece.words).join('').replace(/\s/g, '')
  const isShortLine = words.length < 32 && !/[。：:，,]/.test(words)
  const look = isShortLine && at < 4 && /(局|厅|部|书)$/.test(words) ? 'title'
    : isShortLine && at < 4 && words.endsWith('号') ? 'centred'
      : isShortLine && at > all.length - 5 && /(局|厅|部|府|会|[)）]|日)$/.test(words) ? 'signed'
        : /^[^，,。]{2,30}[：:][^。]*$/.test(words) && at < 10 ? 'flush' : 'body'
  return { pieces, look }
}))
</script>

<template>
  <div class="sheet">
    <p v-for="({ pieces, look }, at) in paragraphs" :key="at" :class="look">
      <template v-for="({ words, marked, ends, gaps }, place) in pieces" :key="place">
        <mark v-if="marked" :class="[marked.finding.grade, { chosen: marked.number === chosen }]">{{ plainText(words) }}</mark>
        <span v-else>{{ plainText(words) }}</span>
        <FindingNumber v-for="(one, nth) in ends" :key="nth" :one="one" :data-mark="one.number" @click="emit('choose', one.number)" />
        <span v-for="one in gaps" :key="one.number" class="missing">
          <span class="gap" :class="[one.finding.grade, { chosen: one.number === chosen }]">{{ one.finding.gap?.what }}</span>
          <FindingNumber :one="one" :data-mark="one.number" @click="emit('choose', one.number)" />
        </span>
      </template>
    </p>
  </div>
</template>

<style scoped>
.sheet {
  min-height: 100%; padding: var(--gap-6); background: var(--surface); border: 1px solid var(--line);
  font: 15px/1.8 "FangSong", "仿宋", "Noto Serif CJK SC", "Songti SC", serif; overflow-wrap: anywhere;
}
p { margin-bottom: var(--gap-1); }
.title { font-size: 20px; font-weight: 700; line-height: 1.5; text-align: center; }
.centred { margin-bottom: var(--gap-3); text-align: center; }
.signed { text-align: right; }
.body { text-indent: 2em; }
mark { color: inherit; border-bottom: 2px solid; }
mark.grave, .gap.grave { border-color: var(--overdue); background: #f9e2de; }
mark.defect, .gap.defect { border-color: var(--near-text); background: #fbefc9; }
mark.doubt, .gap.doubt { border-color: var(--ink-2); background: #e9ecea; }
.chosen { box-shadow: 0 0 0 2px var(--accent); }
.disc { margin: 0 2px; vertical-align: 2px; }
.missing { display: inline-block; text-indent: 0; }
.gap { padding: 1px 6px; border-style: dashed; border-width: 1px; border-radius: var(--radius); font: 13px var(--font); }
</style>
