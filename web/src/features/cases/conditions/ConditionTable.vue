<script setup lang="ts">
import type { Answer } from '@/api/served'

/** Conditions in the order in which they are tested. */
defineProps<{ conditions: readonly (Answer<'/api/case-conditions'>[number]['conditions'][number] & { except?: string[] })[] }>()
defineEmits<{ read: [article: string] }>()
</script>

<template>
  <table class="ruled">
    <thead><tr><th>条件</th><th class="article">依据</th><th class="again">案卷核查</th></tr></thead>
    <tbody>
      <tr v-for="one in conditions" :key="one.text">
        <td>{{ one.text }}<p v-if="one.except?.length" class="hint">不适用于：{{ one.except.join('、') }}</p></td>
        <td>
          <button v-if="/第.+条/.test(one.article)" type="button" class="as-link" @click="$emit('read', one.article)">{{ one.article }}</button>
          <span v-else class="hint">{{ one.article || '本系统的要求' }}</span>
        </td>
        <td :class="{ hint: !one.rechecked }">{{ one.rechecked ? '再次核查' : '仅在办理时检查' }}{{ one.defect ? `，评查细则第${one.defect}项` : '' }}</td>
      </tr>
    </tbody>
  </table>
</template>

<style scoped>
table { margin-top: var(--gap-1); table-layout: fixed; }
.article { width: 28%; } .again { width: 18%; }
button { text-align: left; }
</style>
