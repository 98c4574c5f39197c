<script setup lang="ts" generic="T">
import { computed } from 'vue'
import type { Load } from '@/ui/useLoad'

/** One panel of the overview. It keeps its place while it loads, when it fails and when there is nothing to show yet. */
const props = defineProps<{
  title: string
  hint?: string
  load: Load<T>
  /** Link to the page with the full data behind the panel. */
  to?: string
  more?: string
  /** Placeholder text describing the panel's future content; set while there is no data to show. */
  waitsFor?: string
}>()
defineSlots<{ default(props: { data: T }): unknown, bones?(): unknown, head?(props: { data: T }): unknown }>()
const data = computed(() => props.load.data.value)
const problem = computed(() => props.load.problem.value)
</script>

<template>
  <section class="panel" :class="{ waiting: waitsFor }" :aria-label="title">
    <header>
      <h2>{{ title }}</h2>
      <span v-if="hint && !waitsFor" class="hint">{{ hint }}</span>
      <slot v-if="data !== undefined && !waitsFor" name="head" :data="data" />
      <RouterLink v-if="to && !waitsFor" :to="to">{{ more }} ›</RouterLink>
    </header>
    <template v-if="waitsFor">
      <p class="later">{{ waitsFor }}</p>
      <div class="bones" aria-hidden="true"><slot name="bones"><i v-for="line in 5" :key="line" /></slot></div>
    </template>
    <p v-else-if="problem && data === undefined" class="fault" role="alert">
      未能读取：{{ problem.title }} <button type="button" class="as-link" @click="load.reload()">重试</button>
    </p>
    <div v-else-if="data === undefined" class="bones" aria-label="正在读取"><slot name="bones"><i v-for="line in 5" :key="line" /></slot></div>
    <slot v-else :data="data" />
  </section>
</template>

<style scoped>
.panel {
  display: flex; flex-direction: column; min-width: 0; min-height: 0; overflow: hidden; background: var(--surface); border: 1px solid var(--line);
  border-radius: var(--radius);
}
.waiting { border-style: dashed; border-color: #cfd7d3; background: none; }
header { display: flex; flex: none; align-items: baseline; gap: var(--gap-2); padding: 10px 14px 6px; white-space: nowrap; }
h2 { font-size: 15px; }
header a { margin-left: auto; font-size: 13px; }
.hint { overflow: hidden; text-overflow: ellipsis; }
.later, .fault { padding: 0 14px; color: var(--ink-2); font-size: 13px; }
.fault { color: var(--overdue-text); }
.bones { display: flex; flex: 1; flex-direction: column; justify-content: space-evenly; padding: 4px 14px 12px; }
.bones i { width: 72%; height: 12px; border-radius: 2px; background: #e9edeb; }
.bones i:nth-child(2n) { width: 58%; }
</style>
