<script setup lang="ts">
import { useBusy } from '@/ui/feedback'

/** 导出, as a document or as a workbook. */
const props = defineProps<{ save: (format: 'docx' | 'xlsx') => Promise<void> }>()
const { busy, run } = useBusy()
const exportAs = (format: 'docx' | 'xlsx') => run(() => props.save(format))
</script>

<template>
  <el-dropdown trigger="click" @command="exportAs">
    <el-button :loading="busy">导出</el-button>
    <template #dropdown>
      <el-dropdown-menu>
        <el-dropdown-item command="docx">Word 报告</el-dropdown-item>
        <el-dropdown-item command="xlsx">Excel 表格</el-dropdown-item>
      </el-dropdown-menu>
    </template>
  </el-dropdown>
</template>
