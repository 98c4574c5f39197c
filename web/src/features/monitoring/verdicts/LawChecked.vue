<script setup lang="ts">
import { get } from '@/api/client'
import { useLoad } from '@/ui/useLoad'
import { dayText } from '@/ui/format'

/** Shows the date up to which the shipped law was checked, and its known omissions. */
const { data: check } = useLoad(() => get('/api/rules/checked'))
</script>

<template>
  <details v-if="check" class="checked">
    <summary><b>系统内置法规核对至 {{ check.upTo }}</b>，不含此后的修改；已知缺少 {{ check.missing.length }} 项</summary>
    <p class="gap-above">{{ dayText(check.day) }} 核对。{{ check.scope }}</p>
    <ul><li v-for="one in check.missing" :key="one">{{ one }}</li></ul>
  </details>
</template>

<style scoped>
.checked { font-size: 13px; background: #fdf6e3; }
ul { margin: 4px 0 0; padding-left: 20px; }
</style>
