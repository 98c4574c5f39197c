<script setup lang="ts">
import { Check, Close } from '@element-plus/icons-vue'
import type { Schemas } from '@/api/served'
import { plainText } from '@/ui/format'

/** Each element of the violation with the evidence that proves it. */
defineProps<{ elements: readonly Schemas['ElementProof'][] }>()
</script>

<template>
  <ul class="proofs unmarked small-text">
    <li v-for="{ element, items } in elements" :key="element.id">
      <el-icon :class="{ lacks: !items.length }" :aria-label="items.length ? '有证据' : '暂无证据'"><Check v-if="items.length" /><Close v-else /></el-icon>
      <b>{{ element.name }}</b>
      <span class="items">
        <template v-for="(item, at) in items" :key="at">
          <RouterLink v-if="item.path" :to="item.path">{{ plainText(item.name) }}</RouterLink>
          <a v-else :href="`/api/files/${item.fileId}`">{{ plainText(item.name) }}</a>
        </template>
        <span v-if="!items.length" class="missing caution">缺，如{{ element.how }}</span>
      </span>
    </li>
  </ul>
</template>

<style scoped>
li { display: grid; grid-template-columns: 14px minmax(0, 2fr) minmax(0, 3fr); gap: 6px; align-items: baseline; padding: 2px 0; }
.el-icon { top: 2px; color: var(--in-time); } .el-icon.lacks { color: var(--near-text); }
b { font-weight: 400; }
.items { display: flex; flex-wrap: wrap; gap: 0 var(--gap-3); min-width: 0; overflow-wrap: anywhere; }
</style>
