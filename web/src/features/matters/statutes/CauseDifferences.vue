<script setup lang="ts">
import type { Schemas } from '@/api/served'
import { plainText } from '@/ui/format'

/** Lists the points on which the catalogue of causes disagrees with the statute texts. */
defineProps<{ differences: readonly Schemas['CatalogueCheckDifference'][] }>()
</script>

<template>
  <ul class="differences unmarked">
    <li v-for="(one, at) in differences" :key="at"><b>{{ plainText(one.code) }} {{ plainText(one.name) }}</b>：{{ plainText(one.says) }}</li>
  </ul>
</template>

<style scoped>
.differences { max-height: 320px; margin: var(--gap-2) 0; padding: 0 0 0 var(--gap-3); overflow-y: auto; border-left: 3px solid var(--overdue); }
li { padding: 2px 0; }
</style>
