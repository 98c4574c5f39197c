<script setup lang="ts">
import type { CheckRow } from './check'

defineProps<{ versions: CheckRow['versions'] }>()
</script>

<template>
  <table class="ruled">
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
th { white-space: nowrap; }
</style>
