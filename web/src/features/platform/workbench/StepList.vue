<script setup lang="ts">
import { computed } from 'vue'
import { get } from '@/api/client'
import LoadState from '@/ui/LoadState.vue'
import StateBox from '@/ui/StateBox.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { single } from './rows'
import WorkSections from './WorkSections.vue'

/** All matters of the area that wait for one kind of step, whoever has to take it. */
const props = defineProps<{ title: string, parts: readonly { step: string, title: string }[], empty: string }>()
const load = useLoad(() => Promise.all(props.parts.map(part => get('/api/workbench/team', { step: part.step }))))
useLive('turns', () => void load.reload())
const sections = computed(() => (load.data.value ?? [])
  .map(({ items }, at) => ({ title: props.parts[at]!.title, count: items.length, rows: items.map(item => single(item)), looks: true }))
  .filter(section => section.count > 0))
</script>

<template>
  <div class="steps">
    <h1>{{ title }}</h1>
    <LoadState :load="load">
      <WorkSections :sections="sections" />
      <StateBox v-if="!sections.length" kind="empty" title="现在没有" :detail="empty" />
    </LoadState>
  </div>
</template>

<style scoped>
.steps { overflow: hidden; background: var(--surface); border: 1px solid var(--line); border-radius: var(--radius); }
h1 { padding: 12px 14px; }
</style>
