<script setup lang="ts">
import type { Schemas } from '@/api/served'
import { plainText } from '@/ui/format'

/** A fact from the case file, with links to its sources. */
defineProps<{ known: Schemas['Known'] }>()
</script>

<template>
  <span>
    {{ plainText(known.said) }}
    <a v-for="source in known.sources" :key="source.path" :href="$router.resolve(source.path).href" target="_blank" rel="noopener">
      {{ plainText(source.name) }}
    </a>
  </span>
</template>

<style scoped>
a { margin-right: var(--gap-2); }
</style>
