<script setup lang="ts">
import type { CheckRow } from './check'

defineProps<{ versions: CheckRow['versions'] }>()
</script>

<template>
  <table>
    <thead><tr><th scope="col">版本</th><th scope="col">适用数据日期起</th><th scope="col">阈值</th></tr></thead>
    <tbody>
      <tr v-for="one in versions" :key="one.number">
        <td>{{ one.number }}</td><td>{{ one.from ?? '随程序发布' }}</td>
        <td>{{ one.thresholds }}<br v-if="one.digest"><RouterLink v-if="one.digest" :to="`/rules/${one.digest}`">规则文件</RouterLink></td>
      </tr>
    </tbody>
  </table>
</template>

<style scoped>
table { width: 100%; font-size: 13px; }
th, td { padding: 6px 8px; border-bottom: 1px solid var(--line); text-align: left; vertical-align: top; }
th { color: var(--ink-2); white-space: nowrap; }
</style>
