<script setup lang="ts">
import { onBeforeUnmount, watch } from 'vue'
import { post } from '@/api/client'
import type { Schemas } from '@/api/served'
import type { FormValues } from './formOptions'
import PaperSheet from './PaperSheet.vue'
import { useLoad } from './useLoad'

/** The papers that an action would issue, with the values entered so far. */
const props = defineProps<{
  /** `previewPath` of the action. */
  path: string
  /** What would be sent; undefined while the form lacks something. */
  body?: FormValues
  /** The action is being sent: a preview requested after it would be refused as out of order. */
  held?: boolean
}>()

const papers = useLoad(async () => (props.body && await post(props.path, props.body)) as Schemas['ReadPaperPaperSheet'][] | undefined, false)
let timer: ReturnType<typeof setTimeout> | undefined
watch(() => props.held || JSON.stringify(props.body), (_, before) => {
  clearTimeout(timer)
  if (!props.held) timer = setTimeout(() => void papers.reload(), before === undefined ? 50 : 700)
}, { immediate: true })
onBeforeUnmount(() => clearTimeout(timer))
</script>

<template>
  <section class="preview" aria-label="文书预览" tabindex="0">
    <p class="hint"><b>文书预览</b> 确认后生成文号并定稿，无法再修改。{{ papers.loading.value ? '正在更新…' : '' }}</p>
    <p v-if="!body || papers.problem.value" class="not-yet" role="status">{{ body ? papers.problem.value?.title : '填写齐全后在此显示文书。' }}</p>
    <p v-else-if="papers.data.value?.length === 0" class="not-yet" role="status">根据当前填写的内容，该步骤不生成文书。</p>
    <template v-else><PaperSheet v-for="(sheet, at) in papers.data.value" :key="at" v-bind="sheet" number="（文号待编）" /></template>
  </section>
</template>

<style scoped>
.preview { display: flex; flex-direction: column; gap: var(--gap-2); min-width: 0; max-height: 78vh; overflow-y: auto; }
.preview > :deep(.paper) { width: 100%; }
.not-yet { padding: var(--gap-3); border: 1px dashed var(--line); border-radius: var(--radius); color: var(--ink-2); }
</style>
