<script setup lang="ts">
import { computed } from 'vue'
import type { Schemas } from '@/api/served'
import FileLinks from '@/ui/FileLinks.vue'
import { plainText } from '@/ui/format'

/** Shown beside the filing proposal: what the case file will lack, which step each gap blocks, and what the file already has. */
const props = defineProps<{ outlook: Schemas['PreviewFilingOutlook'] }>()
const groups = computed(() => [
  { step: '提交调查报告前须补充或说明理由', gaps: props.outlook.beforeReport }, { step: '事先告知前须补充', gaps: props.outlook.beforeNotice },
].filter(group => group.gaps.length))
const count = computed(() => props.outlook.beforeReport.length + props.outlook.beforeNotice.length)

function goTo(field: string, from: Event) {
  const part = (from.target as HTMLElement).closest('form')?.querySelector(`[data-field="${field}"]`)
  part?.scrollIntoView({ block: 'center', behavior: 'smooth' })
  part?.querySelector('input')?.focus({ preventScroll: true })
}
</script>

<template>
  <section aria-label="案卷缺项">
    <h2 v-if="count">案卷<em>尚缺 {{ count }} 项</em> <small>不影响本次立案</small></h2>
    <template v-for="{ step, gaps } in groups" :key="step">
      <h3>{{ step }}</h3>
      <p v-for="(gap, at) in gaps" :key="at" class="gap">
        <span><b>{{ plainText(gap.what) }}</b><small>{{ gap.how }}</small></span>
        <button v-if="gap.field" type="button" class="as-link" @click="goTo(gap.field, $event)">去填写 ›</button>
      </p>
    </template>
    <h2>已有材料</h2>
    <p class="has">
      <template v-for="(item, at) in outlook.has" :key="at">
        <RouterLink v-if="item.path" :to="item.path">{{ plainText(item.name) }}</RouterLink>
        <FileLinks v-else-if="item.fileId" :ids="[item.fileId]" />
        <span v-else>{{ plainText(item.name) }}</span>
      </template>
      <span v-if="outlook.has.length === 0" class="hint">暂无证据，立案后在调查中登记。</span>
    </p>
  </section>
</template>

<style scoped>
h2 { padding: var(--gap-2) var(--gap-4); border-top: 1px solid var(--line); font-size: 14px; }
h2 em { color: var(--near-text); font-style: normal; } h2 small { color: var(--ink-2); font-size: 12px; font-weight: 400; }
h3 { padding: 3px var(--gap-4); background: var(--page); color: var(--ink-2); font-size: 12px; font-weight: 400; }
.gap { display: flex; align-items: baseline; gap: var(--gap-2); padding: 5px var(--gap-4); font-size: 13px; }
.gap::before { content: '×'; color: var(--near-text); font-weight: 700; } .gap span { flex: 1; min-width: 0; overflow-wrap: anywhere; }
.gap small { display: block; color: var(--ink-2); font-size: 12px; line-height: 1.45; } .gap button { flex: none; font-size: 12px; }
.has { display: flex; flex-wrap: wrap; gap: 0 var(--gap-3); padding: 0 var(--gap-4) var(--gap-3); font-size: 13px; }
</style>
