<script setup lang="ts">
import { computed, ref } from 'vue'
import type { Section } from './rows'
import WorkRow from './WorkRow.vue'

/** Rows under their headings. A long section shows only its first rows and the rows that bundle several matters, to leave room for the other sections. */
const props = defineProps<{ sections: readonly (Section & { looks?: boolean })[], past?: boolean }>()
defineEmits<{ done: [] }>()
const expandedTitles = ref<string[]>([])
const maxRows = computed(() => (props.sections.length > 3 ? 4 : props.sections.length > 1 ? 6 : 50))
const shownRows = (section: Section) =>
  section.rows.filter((row, at) => expandedTitles.value.includes(section.title) || at < maxRows.value || row.items.length > 1)
const hiddenCount = (section: Section) => section.count - shownRows(section).reduce((sum, row) => sum + row.items.length, 0)
const firstKey = computed(() => props.sections.find(section => !section.looks)?.rows[0]?.key)
</script>

<template>
  <section v-for="section in sections" :key="section.title" :aria-label="section.title">
    <h3>{{ section.title }} <small>{{ section.count }}</small></h3>
    <ul>
      <WorkRow v-for="row in shownRows(section)" :key="row.key" :row="row" :first="row.key === firstKey" :looks="section.looks" :past="past"
        @done="$emit('done')" />
    </ul>
    <button v-if="hiddenCount(section)" type="button" class="as-link rest" @click="expandedTitles.push(section.title)">其余 {{ hiddenCount(section) }} 件</button>
  </section>
</template>

<style scoped>
h3 { padding: 5px 14px; border-top: 1px solid var(--line); background: var(--page); font-size: 13px; }
small { margin-left: 4px; color: var(--ink-2); font-size: 13px; font-weight: 400; }
ul { margin: 0; padding: 0; list-style: none; }
.rest { display: block; padding: 2px 14px 8px 102px; font-size: 13px; }
</style>
