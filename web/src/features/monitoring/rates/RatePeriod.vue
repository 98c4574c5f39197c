<script setup lang="ts">
import { computed, ref } from 'vue'
import { monthDays } from '@/ui/format'

/** Picks a day or a month, stored as its first and last day. An empty value means the month of the last closed day. */
const from = defineModel<string>('from')
const to = defineModel<string>('to')
const span = ref<'month' | 'day'>(from.value && from.value === to.value ? 'day' : 'month')

const month = computed({
  get: () => (from.value ? from.value.slice(0, 7) : null),
  set: (chosen: string | null) => { [from.value, to.value] = chosen ? monthDays(chosen) : ['', ''] },
})
const day = computed({
  get: () => (from.value === to.value ? from.value || null : null),
  set: (chosen: string | null) => { [from.value, to.value] = [chosen ?? '', chosen ?? ''] },
})
</script>

<template>
  <span class="rate-period">
    <el-radio-group v-model="span" aria-label="按日或按月">
      <el-radio-button value="day">日</el-radio-button>
      <el-radio-button value="month">月</el-radio-button>
    </el-radio-group>
    <el-date-picker v-if="span === 'month'" v-model="month" type="month" value-format="YYYY-MM" placeholder="本月至最近日结" aria-label="月份" />
    <el-date-picker v-else v-model="day" type="date" value-format="YYYY-MM-DD" placeholder="选择日期" aria-label="日期" />
  </span>
</template>

<style scoped>
.rate-period { display: inline-flex; gap: var(--gap-2); }
.rate-period :deep(.el-date-editor) { width: 150px; }
</style>
