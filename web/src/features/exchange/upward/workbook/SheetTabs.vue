<script setup lang="ts">
import { plainText } from '@/ui/format'
import type { Sheet } from './workbook'

/** The sheets of a workbook to choose from, and what the colours of their cells mean. */
defineProps<{ sheets: readonly Sheet[], legend: Readonly<Record<string, string>> }>()
const index = defineModel<number>({ required: true })
</script>

<template>
  <div class="bar in-row-wide gap-around">
    <el-radio-group v-if="sheets.length > 1" v-model="index" size="small" aria-label="工作表">
      <el-radio-button v-for="(sheet, at) in sheets" :key="at" :value="at">{{ plainText(sheet.name) }}</el-radio-button>
    </el-radio-group>
    <span v-for="(word, tone) in legend" :key="tone" class="hint"><i :class="tone" />{{ word }}</span>
  </div>
</template>

<style scoped>
i { display: inline-block; width: 12px; height: 12px; margin-right: 4px; border: 1px solid var(--paused); vertical-align: -1px; }
.counted { background: var(--accent-soft); } .asked { background: #fdf3d7; } .typed { background: #e6effa; }
</style>
