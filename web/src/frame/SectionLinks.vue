<script setup lang="ts">
import { computed } from 'vue'
import { useRoute } from 'vue-router'
import { useMenu } from './menu'
import { ownHeadingAt } from './ownHeadings'

/** The sister pages, as tabs above each of them. `beside` the heading of a list, which names the present page, only the others are shown. */
const props = defineProps<{ beside?: boolean }>()
const [{ here }, route] = [useMenu(), useRoute()]
const links = computed(() => here.value.sisters.filter(page => !props.beside || ![route.path, here.value.whole?.path].includes(page.path)))
const isShown = computed(() => (props.beside || !ownHeadingAt(route.path)) && links.value.some(page => page.path !== route.path))
</script>

<template>
  <nav v-if="isShown" class="section-links no-print" :class="{ beside }" aria-label="相关页面">
    <RouterLink v-for="page in links" :key="page.path" :to="page.path">{{ page.title }}</RouterLink>
  </nav>
</template>

<style scoped>
.section-links { display: flex; flex: none; flex-wrap: wrap; gap: var(--gap-2); padding: var(--gap-3) var(--gap-4) 0; }
a { padding: 3px 14px; border: 1px solid var(--line); border-radius: 15px; background: var(--surface); color: var(--ink-2); text-decoration: none; }
a:hover { color: var(--accent); }
a[aria-current='page'] { border-color: var(--accent); background: var(--accent-soft); color: var(--accent); font-weight: 600; }
.beside { flex: 0 1 auto; gap: 0 var(--gap-4); padding: 0 0 0 var(--gap-3); border-left: 1px solid var(--line); }
.beside a { padding: 0; border: 0; background: none; }
</style>
