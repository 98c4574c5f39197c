<script setup lang="ts">
import { isOffered } from '@/public/entries'

/** The public pages on the environment share one entry in the head of the site. */
const pages = [['/air', '空气'], ['/water', '河流'], ['/forecast', '预报'], ['/quality-bulletins', '排名和通报'], ['/exceedances', '超标企业']] as const
</script>

<template>
  <nav aria-label="环境质量"><RouterLink v-for="[path, word] in pages.filter(([one]) => isOffered(one))" :key="path" :to="path">{{ word }}</RouterLink></nav>
</template>

<style scoped>
nav { display: flex; flex-wrap: wrap; gap: 0 var(--gap-4); border-bottom: 1px solid var(--line); font-size: 16px; }
a { padding: 10px 2px; color: var(--ink-2); }
a.router-link-active { color: var(--accent); font-weight: 600; box-shadow: 0 2px 0 var(--accent); }
</style>
