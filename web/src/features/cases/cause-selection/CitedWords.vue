<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { get } from '@/api/client'
import { useLoad } from '@/ui/useLoad'
import { piecesOf, shortCite } from './pick'

/** The penalty article as it read on a given day, with one tier's words highlighted. A button switches to the article that was violated. */
const { penalty, duty = null, day, lit = [], marked = [] } = defineProps<{
  penalty: string, duty?: string | null, day: string, lit?: readonly string[], marked?: readonly string[]
}>()
const showsDuty = ref(false)
const showsWhole = ref(false)
const cite = computed(() => (showsDuty.value && duty ? duty : penalty))
const load = useLoad(() => get('/api/statutes/words', { cite: cite.value, day }), false)
watch(() => penalty, () => { showsDuty.value = showsWhole.value = false })
watch([cite, () => day], () => void load.reload(), { immediate: true })
const hasMore = computed(() => load.data.value?.articles.some(article => article.lines.some(line => !line.cited)))
</script>

<template>
  <section class="cited" aria-label="条文">
    <header class="in-row-wide to-ends small-text">
      <b>{{ cite }}</b>
      <button v-if="duty" type="button" class="as-link" @click="showsDuty = !showsDuty">{{ showsDuty ? '处罚的条款' : `违反${shortCite(duty)}` }} ›</button>
    </header>
    <p v-if="load.problem.value" class="hint">{{ load.problem.value.title }}</p>
    <div v-else class="words" tabindex="0">
      <template v-for="article in load.data.value?.articles" :key="article.law + article.number">
        <p v-if="article.note" class="caution">《{{ article.title }}》{{ article.label }}：{{ article.note }}</p>
        <p v-for="(line, at) in article.lines.filter(one => showsWhole || one.cited)" :key="at" :class="{ other: !line.cited }">
          <span v-for="(piece, place) in piecesOf(line.text, line.cited ? lit : [], line.cited ? marked : [])" :key="place" :class="piece.look">{{
            piece.words }}</span>
        </p>
      </template>
    </div>
    <button v-if="hasMore" type="button" class="as-link whole" @click="showsWhole = !showsWhole">{{ showsWhole ? '仅看所引款项' : '查看全条' }}</button>
    <slot />
  </section>
</template>

<style scoped>
.cited {
  display: flex; flex-direction: column; gap: 4px; min-width: 0; padding: var(--gap-2) var(--gap-3); background: var(--page);
  border: 1px solid var(--line); border-radius: var(--radius);
}
.words { max-height: 230px; overflow-y: auto; font-size: 13.5px; line-height: 1.65; }
.lit, .marked { background: var(--el-color-primary-light-8); color: var(--el-color-primary-dark-2); } .lit { font-weight: 700; }
.other { color: var(--ink-3); }
.whole { align-self: flex-start; font-size: 12px; }
</style>
