<script setup lang="ts">
import MarkedText from './MarkedText.vue'
import type { PublicField } from './publication'

/** Shows the original texts beside the public texts. */
defineProps<{ fields: readonly PublicField[] }>()
</script>

<template>
  <table class="ruled">
    <thead><tr><th scope="col">项目</th><th scope="col">原文</th><th scope="col">公开文本</th></tr></thead>
    <tbody>
      <tr v-for="field in fields" :key="field.key">
        <th scope="row">{{ field.label }}</th>
        <td class="written"><MarkedText :text="field.before" :hits="field.hits" side="before" /></td>
        <td class="written"><MarkedText :text="field.before" :hits="field.hits" side="after" /></td>
      </tr>
    </tbody>
  </table>
</template>

<style scoped>
table { margin: var(--gap-3) 0; table-layout: fixed; } thead th:first-child { width: 96px; }
th { color: var(--ink-2); font-weight: 600; }
</style>
