<script setup lang="ts">
import { computed } from 'vue'
import { get } from '@/api/client'
import { useInbox } from '@/features/platform/inbox/boxes'
import PageTitle from '@/frame/PageTitle.vue'
import LoadState from '@/ui/LoadState.vue'
import PageButton from '@/ui/PageButton.vue'
import EmptyState from '@/ui/EmptyState.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { plainSection, type Item } from './rows'
import WorkSections from './WorkSections.vue'

/** All matters of the area that wait for one kind of step, whoever has to take it. With `hasMore`, the page lists further work below. */
const props = defineProps<{ parts: readonly { step: string, title: string }[], empty: string, ownTitle?: string, hasMore?: boolean }>()
const load = useLoad(() => Promise.all(props.parts.map(part => get('/api/workbench/team', { step: part.step }))))
useLive('turns', () => void load.reload())
const inbox = useInbox()
const isOwn = (item: Item) => inbox.todo.some(own => own.id === item.id && own.step === item.step)
const sections = computed(() => {
  const parts = (load.data.value ?? []).map(({ items }) => items)
  const otherSections = parts.flatMap((items, at) => plainSection(props.parts[at]!.title, items.filter(item => !isOwn(item)), 'step'))
  return [...plainSection(props.ownTitle ?? '待您办理', parts.flat().filter(isOwn)), ...otherSections]
})
</script>

<template>
  <div class="steps">
    <PageTitle><small v-if="sections.length" class="hint">{{ empty }}</small></PageTitle>
    <LoadState :load="load">
      <WorkSections :sections="sections" />
      <EmptyState v-if="!sections.length && !hasMore" kind="empty" title="暂无待办事项" :detail="empty"><PageButton to="/cases" /></EmptyState>
    </LoadState>
  </div>
</template>

<style scoped>
.steps { overflow: hidden; background: var(--surface); border: 1px solid var(--line); border-radius: var(--radius); }
h1 { padding: 12px 14px; } small { margin-left: var(--gap-2); font-weight: 400; }
</style>
