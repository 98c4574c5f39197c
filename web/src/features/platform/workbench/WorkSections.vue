<script setup lang="ts">
import { computed, ref } from 'vue'
import { byDeadline, type Section } from './rows'
import WorkRow from './WorkRow.vue'

/** Rows under their headings. A long section shows its first rows and those that bundle several matters, and a folded one none. `quiet` fills no button. */
const props = defineProps<{ sections: readonly Section[], quiet?: boolean }>()
defineEmits<{ done: [] }>()
const expandedTitles = ref(new Set<string>())
const unfolded = computed(() => props.sections.filter(section => section.folded === undefined))
const maxRows = computed(() => (unfolded.value.length > 3 ? 4 : unfolded.value.length > 1 ? 10 : 50))
const isOpen = (section: Section) => expandedTitles.value.has(section.title)
const toggle = (section: Section) => expandedTitles.value.delete(section.title) || expandedTitles.value.add(section.title)
const shownRows = (section: Section) =>
  section.rows.filter((row, at) => isOpen(section) || (section.folded === undefined && (at < maxRows.value || row.items.length > 1)))
const hiddenCount = (section: Section) => section.count - shownRows(section).reduce((sum, row) => sum + row.items.length, 0)
const urgentKey = computed(() => {
  const firstRows = unfolded.value.filter(section => !props.quiet && !section.shows).map(section => section.rows[0]!)
  return firstRows.sort((a, b) => byDeadline(a.items[0]!, b.items[0]!))[0]?.key
})
</script>

<template>
  <section v-for="section in sections" :key="section.title" :aria-label="section.title">
    <header>
      <h2>{{ section.title }} <small>{{ section.count }} 件</small></h2>
      <template v-if="section.folded !== undefined">
        <small class="note">{{ section.folded }}</small>
        <button type="button" class="as-link" :aria-expanded="isOpen(section)" @click="toggle(section)">{{ isOpen(section) ? '收起' : '展开' }}</button>
      </template>
    </header>
    <ul>
      <WorkRow v-for="row in shownRows(section)" :key="row.key" :row="row" :first="row.key === urgentKey" :shows="section.shows" @done="$emit('done')" />
    </ul>
    <button v-if="section.folded === undefined && hiddenCount(section)" type="button" class="as-link rest" @click="toggle(section)">
      其余 {{ hiddenCount(section) }} 件
    </button>
  </section>
</template>

<style scoped>
header { display: flex; gap: 12px; padding: 6px 14px; border-top: 1px solid var(--line); background: var(--page); font-size: 13px; white-space: nowrap; }
h2 { font-size: 13px; } small { margin-left: 4px; color: var(--ink-2); font-size: 13px; font-weight: 400; }
.note { flex: 1; overflow: hidden; text-overflow: ellipsis; }
ul { margin: 0; padding: 0; list-style: none; }
.rest { display: block; width: 100%; padding: 8px; border-top: 1px solid var(--line); font-size: 13px; text-align: center; }
</style>
