<script setup lang="ts">
import type { Schemas } from '@/api/served'
import DeadlineTag from '@/ui/DeadlineTag.vue'
import { plainText, shortText } from '@/ui/format'

/** 未办结: the matters that await somebody's action, the earliest deadline first. For a past day, those that were open at its end. */
const props = defineProps<{ matters: readonly Schemas['OpenMatter'][], name: string, past?: string }>()
// Removes the source's name, which need not be repeated in each line.
const titleOf = (title: string) => title.replace(props.name, '').replace(/^[\s：，、]+|[\s：，、]+$/g, '') || title
</script>

<template>
  <section class="card open" aria-label="未办结">
    <h2>{{ past ? '当日未办结' : '未办结' }} <small v-if="matters.length">{{ matters.length }} 件</small></h2>
    <p v-if="!matters.length" class="hint">{{ past ? `${past}暂无未办结的督办、检查和案件。` : '暂无未办结的督办、检查和案件。' }}</p>
    <ul v-else>
      <li v-for="matter in matters" :key="matter.id">
        <DeadlineTag v-if="matter.dueAt" :due="matter.dueAt" />
        <span v-else class="hint">{{ shortText(matter.since) }} 起</span>
        <span class="unbroken">{{ matter.kind }}</span>
        <span class="one-line">
          <RouterLink :to="matter.path">{{ plainText(matter.matter ?? titleOf(matter.title)) }}</RouterLink>
          {{ plainText(titleOf(matter.matter ? matter.title : matter.about)) }}
        </span>
        <span class="step muted">{{ past ? '' : '待' }}{{ plainText(matter.step) }}</span>
      </li>
    </ul>
  </section>
</template>

<style scoped>
h2 small { margin-left: var(--gap-2); color: var(--ink-2); font-size: 13px; font-weight: 400; }
ul { margin: var(--gap-2) calc(-1 * var(--gap-4)) calc(-1 * var(--gap-3)); padding: 0; list-style: none; }
li {
  display: grid; grid-template-columns: 118px minmax(4em, max-content) minmax(0, 1fr) auto; gap: var(--gap-3); align-items: center;
  padding: var(--gap-2) var(--gap-4);
  border-top: 1px solid var(--line);
}
@media (max-width: 700px) { li { grid-template-columns: auto 1fr; } }
</style>
