<script setup lang="ts">
import { plainText } from '@/ui/format'

/** Remarks shared by many rows, each shown once. `column` is the column's title, or empty if the remark concerns the whole row. */
defineProps<{ remarks: readonly { column: string, message: string, count: number }[] }>()
</script>

<template>
  <ul v-if="remarks.length" class="common" aria-label="多行相同的提示">
    <li v-for="one in remarks" :key="one.column + one.message">
      <b>{{ one.count }} 行</b>{{ one.column ? `${one.column}：` : '' }}{{ plainText(one.message) }}
    </li>
  </ul>
</template>

<style scoped>
.common { max-height: 24vh; margin: 0 0 var(--gap-1); padding: var(--gap-2) var(--gap-4); overflow: auto; background: #fdf6e3; color: var(--near-text);
  font-size: 13px; list-style: none; }
b { display: inline-block; min-width: 4em; margin-right: var(--gap-2); }
</style>
