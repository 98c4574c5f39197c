<script setup lang="ts">
import { thisYear } from '@/ui/format'

/** Selects a recent year; with `coming`, next year is offered too. */
const props = defineProps<{ coming?: boolean }>()
const year = defineModel<string>({ required: true })
const years = Array.from({ length: 8 }, (_, back) => String(thisYear() + (props.coming ? 1 : 0) - back))
</script>

<template>
  <el-select v-model="year" aria-label="年份" class="no-print short">
    <el-option v-for="one in years" :key="one" :value="one" :label="`${one}年`" />
  </el-select>
</template>
