<script setup lang="ts">
import { computed } from 'vue'
import StateTag from '../StateTag.vue'
import { reportUploads } from '../uploads'
import type { StackPage } from './useScanStack'
import type { PaperCopies } from './useSignedCopies'

/** One scanned page: its head, how it was placed, and the choice of its paper. */
const props = defineProps<{ page: StackPage, choices: readonly PaperCopies[], disabled?: boolean }>()
defineEmits<{ assign: [paperId: string | undefined] }>()
reportUploads(computed(() => ({ going: 0, failed: 0, typed: Number(!props.disabled) })))
const chosen = computed(() => props.choices.find(paper => paper.paperId === props.page.paperId))
// A blank receipt has no number, and names the paper that it is for.
const describe = (paper: PaperCopies) => `${paper.title} ${paper.number ?? (paper.step && paper.party) ?? paper.printedOn}`
</script>

<template>
  <figure class="page" :class="{ wide: page.by !== 'code' }">
    <a :href="page.address" target="_blank" rel="noopener" title="查看整页"><img :src="page.address" :alt="`扫描件第 ${page.place} 页`"></a>
    <figcaption>
      <span>扫描件第 {{ page.place }} 页</span>
      <StateTag v-if="page.by === 'code'" word="核验码相符" tone="good" />
      <StateTag v-else-if="page.by === 'heading'" word="按页眉推测" tone="near" />
      <StateTag v-else-if="chosen && page.code && page.code !== chosen.checkCode" word="核验码与该文书不符" tone="bad" />
      <StateTag v-else-if="page.paperId" word="手工指定" />
      <span v-else class="hint">{{ page.note }}</span>
      <el-select :model-value="page.paperId" size="small" placeholder="不上传" clearable :disabled="disabled" :aria-label="`第 ${page.place} 页所属文书`"
        @update:model-value="$emit('assign', $event || undefined)">
        <el-option value="" label="不上传" />
        <el-option v-for="paper in choices" :key="paper.paperId" :value="paper.paperId" :label="describe(paper)" />
      </el-select>
    </figcaption>
  </figure>
</template>

<style scoped>
.page { margin: 0; border: 1px solid var(--line); border-radius: var(--radius); overflow: hidden; }
.wide { grid-column: 1 / -1; }
img { display: block; width: 100%; height: 170px; object-fit: cover; object-position: top; border-bottom: 1px solid var(--line); }
figcaption { display: flex; flex-wrap: wrap; gap: var(--gap-2); align-items: center; padding: var(--gap-2); font-size: 13px; }
</style>
