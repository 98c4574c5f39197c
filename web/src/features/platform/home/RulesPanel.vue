<script setup lang="ts">
import { get } from '@/api/client'
import OverviewPanel from '@/features/platform/overview/OverviewPanel.vue'
import { useLoad } from '@/ui/useLoad'

/** 适用的标准和规则: the standards and rules by which the outlets are judged today. */
const load = useLoad(() => get('/api/rules/own'))
</script>

<template>
  <OverviewPanel title="适用的标准和规则" :load="load">
    <template #default="{ data }">
      <ul>
        <li v-for="one in data" :key="one.digest">
          <RouterLink :to="`/rules/${one.digest}`">{{ one.title }}</RouterLink> <small>{{ one.document }}</small>
          <span>{{ one.why ?? one.kindWord }}</span>
        </li>
      </ul>
    </template>
  </OverviewPanel>
</template>

<style scoped>
ul { flex: 1; margin: 0; padding: 0; overflow-y: auto; list-style: none; }
li { display: flex; gap: var(--gap-2); padding: 6px 14px; border-top: 1px solid var(--line); white-space: nowrap; }
a, small { overflow: hidden; text-overflow: ellipsis; }
small { flex: 1; color: var(--ink-2); }
span { color: var(--ink-2); }
@media (max-width: 700px) { li { flex-wrap: wrap; white-space: normal; } }
</style>
