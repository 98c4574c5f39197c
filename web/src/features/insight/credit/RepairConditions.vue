<script setup lang="ts">
import type { Schemas } from '@/api/served'
import StateTag from '@/ui/StateTag.vue'

defineProps<{ conditions: readonly Schemas['RepairCondition'][] }>()
</script>

<template>
  <table v-if="conditions.length" class="ruled gap-around">
    <caption>修复条件，按案卷核对</caption>
    <tbody>
      <tr v-for="one in conditions" :key="one.name">
        <th scope="row">{{ one.name }}</th>
        <td class="met"><StateTag :word="one.met ? '符合' : '不符合'" :tone="one.met ? 'good' : 'near'" /></td>
        <td>{{ one.found }}</td>
      </tr>
    </tbody>
  </table>
</template>

<style scoped>
th { width: 140px; } .met { width: 90px; }
</style>
