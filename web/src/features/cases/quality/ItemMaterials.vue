<script setup lang="ts">
import { watch } from 'vue'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import PaperSheet from '@/ui/PaperSheet.vue'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'

/** The case file's materials for one item of the score sheet, shown while that item is scored. */
const props = defineProps<{ held: Schemas['ItemOnFile'] }>()
const papers = useLoad(() => Promise.all(props.held.materials.flatMap(({ paperId }) => (paperId ? [get(`/api/papers/${paperId}`)] : []))))
watch(() => props.held, () => {
  papers.data.value = undefined
  void papers.reload()
})
</script>

<template>
  <section class="materials" :aria-label="`${held.item.name}的材料`" tabindex="0">
    <h3>{{ held.item.name }}</h3>
    <p v-if="!held.materials.length" class="hint">案卷中无该材料。</p>
    <p v-if="papers.problem.value" class="hint">文书读取失败：{{ papers.problem.value.title }}</p>
    <div v-for="(one, at) in held.materials.filter(each => !each.paperId)" :key="at" class="piece">
      <a v-if="one.path || one.fileId" :href="one.path ?? `/api/files/${one.fileId}`" target="_blank" rel="noopener">{{ plainText(one.name) }}</a>
      <b v-else>{{ plainText(one.name) }}</b>
      <p v-if="one.text" class="written">{{ plainText(one.text) }}</p>
    </div>
    <PaperSheet v-for="(paper, at) in papers.data.value" :key="`paper ${at}`" :agency="paper.agency" :title="paper.title" :number="paper.number"
      :lines="paper.lines" />
  </section>
</template>

<style scoped>
.materials { position: sticky; top: 0; display: flex; flex-direction: column; gap: var(--gap-2); max-height: calc(100vh - 110px); overflow-y: auto; }
.materials > :deep(.paper) { width: 100%; padding: var(--gap-6); }
.piece { padding: var(--gap-3); border: 1px solid var(--line); border-radius: var(--radius); }
</style>
