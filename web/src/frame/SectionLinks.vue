<script setup lang="ts">
import { computed } from 'vue'
import { useRoute } from 'vue-router'
import { useFunctions } from './functions'

/** The pages of one function, as tabs above each of them. */
const allFunctions = useFunctions()
const route = useRoute()
const currentFunction = computed(() => allFunctions.value.find(one => one.pages.some(page => page.path === route.path)))
const pages = computed(() => currentFunction.value?.pages.filter(page => page.may) ?? [])
</script>

<template>
  <nav v-if="pages.length > 1" class="section-links no-print" :aria-label="currentFunction?.title">
    <RouterLink v-for="page in pages" :key="page.path" :to="page.path">{{ page.title }}</RouterLink>
  </nav>
</template>

<style scoped>
.section-links { display: flex; flex: none; flex-wrap: wrap; gap: var(--gap-2); padding: var(--gap-3) var(--gap-4) 0; }
a { padding: 3px 14px; border: 1px solid var(--line); border-radius: 15px; background: var(--surface); color: var(--ink-2); text-decoration: none; }
a:hover { color: var(--accent); }
a[aria-current='page'] { border-color: var(--accent); background: var(--accent-soft); color: var(--accent); font-weight: 600; }
</style>
