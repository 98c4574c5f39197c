<script setup lang="ts">
import { computed } from 'vue'
import type { Tone } from '../tone'
import { countAll, type StateTab } from './columns'

/** The tabs of a list with their counts. The `opening` tab comes first. A state without rows has a tab only while it is chosen. */
const props = defineProps<{
  tabs: readonly StateTab[], counts?: Readonly<Record<string, number>> | null, toneOf: (key: string) => Tone | undefined, opening: string,
}>()
const state = defineModel<string>({ required: true })

const countOf = (key: string) => (key === '' ? countAll(props.tabs, props.counts) : props.counts?.[key]) ?? 0
const shownTabs = computed(() => {
  const tabs = props.tabs.filter(one => one.key === state.value || (!one.hidden && (!props.counts || countOf(one.key) > 0)))
  // A good state that holds every row would only repeat 全部.
  if (!state.value && tabs.length === 1 && props.toneOf(tabs[0]!.key) === 'good' && countOf(tabs[0]!.key) === countOf('')) tabs.pop()
  return [...tabs.filter(one => one.key === props.opening), { key: '', word: '全部' }, ...tabs.filter(one => one.key !== props.opening)]
})
</script>

<template>
  <div class="states" role="tablist" aria-label="按状态">
    <button v-for="one in shownTabs" :key="one.key" type="button" role="tab" :aria-selected="state === one.key" @click="state = one.key">
      {{ one.word }}<span v-if="counts" class="count" :class="countOf(one.key) ? ['some', toneOf(one.key)] : ''">{{ countOf(one.key) }}</span>
    </button>
  </div>
</template>

<style scoped>
.states { display: flex; flex-wrap: wrap; align-self: flex-end; margin-left: -10px; }
button { padding: 10px; border: 0; border-bottom: 2px solid transparent; background: none; cursor: pointer; color: var(--ink-2); }
button[aria-selected=true] { border-bottom-color: var(--accent); color: var(--accent); font-weight: 600; }
:focus-visible { outline-offset: -3px; }
.count { margin-left: 5px; font-size: 12px; font-weight: 400; color: var(--ink-3); font-variant-numeric: tabular-nums; }
.count.some { padding: 0 6px; border-radius: 9px; background: #eef1ef; color: var(--ink); font-weight: 600; }
.count.near, .count.orange { background: #fbeec6; color: var(--near-text); }
.count.bad { background: #f9dedb; color: var(--overdue-text); }
@media (max-width: 700px) { .states { flex-wrap: nowrap; overflow-x: auto; white-space: nowrap; } }
</style>
