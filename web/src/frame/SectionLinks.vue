<script setup lang="ts">
import { useRoute } from 'vue-router'
import { useMenu } from './menu'

/** The sister pages, in the same place and order above each of them. A list that is part of a page marks that page. */
const [{ here }, route] = [useMenu(), useRoute()]
</script>

<template>
  <nav v-if="here.sisters.some(page => page.path !== route.path)" class="section-links no-print" aria-label="相关页面">
    <RouterLink v-for="page in here.sisters" :key="page.path" :to="page.path" :class="{ whole: page.path === here.whole?.path }">{{ page.title }}</RouterLink>
  </nav>
</template>

<style scoped>
.section-links { display: flex; flex: none; flex-wrap: wrap; gap: 0 24px; margin-bottom: -6px; padding: 0 var(--gap-4); }
a { padding: 6px 0 3px; border-bottom: 2px solid transparent; color: var(--ink-2); text-decoration: none; }
a:hover { color: var(--accent); }
a[aria-current='page'], a.whole { border-color: var(--accent); color: var(--accent); font-weight: 600; }
@media (max-width: 700px) { .section-links { flex-wrap: nowrap; overflow-x: auto; white-space: nowrap; } }
</style>
