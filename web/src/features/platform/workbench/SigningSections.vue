<script setup lang="ts">
import { computed, ref } from 'vue'
import { words } from '@/api/words'
import { tally } from './rows'
import SigningLine from './SigningLine.vue'
import { groupsOf, routineOf, type Signing } from './useSigning'

/** The items awaiting the head's signature, under the headings and in the order that the server gives. Only rows that have been shown can be ticked. */
const props = defineProps<{ signing: Signing }>()
const MAX_ROWS = 6
const expandedGroups = ref<string[]>([])
const sections = computed(() => groupsOf(props.signing.rows, row => row.item.group).map(rows => {
  const { group } = rows[0]!.item
  const shown = expandedGroups.value.includes(group) ? rows : rows.filter((row, place) => place < MAX_ROWS || props.signing.has(row))
  const kinds = tally(rows.map(row => row.brief?.routine?.paper ?? row.item.kind), '件')
  return { group, title: words.WorkGroup[group].word, kinds, shown, rest: rows.length - shown.length, routine: shown.filter(routineOf) }
}))
</script>

<template>
  <section v-for="section in sections" :key="section.group" :aria-label="section.title">
    <h2>
      {{ section.title }} <small>{{ section.kinds }}</small>
      <button v-if="section.routine.length > 1 && !section.routine.every(signing.has)" type="button" class="as-link" :disabled="signing.running"
        @click="signing.tick(section.routine, true)">
        勾选以上 {{ section.routine.length }} 件
      </button>
    </h2>
    <ul><SigningLine v-for="row in section.shown" :key="row.item.id" :row="row" :signing="signing" :first="row === signing.rows[0]" /></ul>
    <button v-if="section.rest" type="button" class="as-link rest" @click="expandedGroups.push(section.group)">其余 {{ section.rest }} 件</button>
  </section>
</template>

<style scoped>
h2 { display: flex; padding: 5px 14px; border-top: 1px solid var(--line); background: var(--page); font-size: 13px; white-space: nowrap; }
small { flex: 1; margin: 0 8px; overflow: hidden; color: var(--ink-2); font-size: 13px; font-weight: 400; text-overflow: ellipsis; }
h2 button { font-weight: 400; }
ul { margin: 0; padding: 0; list-style: none; }
.rest { display: block; padding: 2px 14px 8px 156px; font-size: 13px; }
</style>
